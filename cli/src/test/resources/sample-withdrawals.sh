#!/bin/sh
#
# Records the withdrawals that ReleasedWithdrawalsTest reads: one after a restart, and one after a failure.
# Run it in an empty directory, with sync-diag on the PATH, its jar in CLASSPATH, and AGENT_SYNC_STORE set.

set -eu

meet() {
  echo "sync-diag exec $1 -- sync-diag sync draft --agent $1 --with ann,bob --timeout 1h"
}

# Waits until a subcommand prints a text.
await() {
  text=$1
  shift
  until sync-diag "$@" 2>&1 | grep -q "$text"; do sleep 0.5; done
}

# ann is killed while she is waiting. Her next start withdraws that arrival.
setsid sh -c "exec $(meet ann)" &
await 'ann.*waiting' diagnose draft
kill -KILL -$!
await DEAD registry
sleep 10
sh -c "$(meet ann)" &
await 'generation 2' diagnose draft
sh -c "$(meet bob)"
wait $!

cat >Team.java <<'JAVA'
import io.agentsync.*;
import java.util.*;

public class Team extends SynchronizedAgent {
  private static final AgentSynchronizer SYNC = AgentSynchronizer.open();

  Team(String name) {
    super(name, SYNC);
  }

  protected boolean validateConfig() {
    return true;
  }

  protected Map<String, Object> run() throws Exception {
    if (getName().equals("editor")) {
      syncWithAgents("review", Set.of("editor", "writer")).get().orThrow();
      return Map.of();
    }
    while (SYNC.listActiveSyncPoints().stream().noneMatch(it -> it.arrived().contains("editor"))) {
      Thread.sleep(100);
    }
    throw new IllegalStateException("no quota");
  }

  public static void main(String[] arguments) throws Exception {
    try (SYNC) {
      Agents.executeAll(List.of(new Team("editor"), new Team("writer")));
    }
  }
}
JAVA
javac -proc:none Team.java
java -cp "$CLASSPATH:." Team || [ $? = 1 ]
