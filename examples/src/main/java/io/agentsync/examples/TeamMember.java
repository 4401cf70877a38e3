package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A member of a long-lived team, which continues where the team is when it is restarted. The guide
 * "Long-lived teams" shows its loop. It uses the store in {@code AGENT_SYNC_STORE}, and runs until
 * it is stopped.
 *
 * <p>{@code TeamMember AGENT AGENT,AGENT,... TIMEOUT}
 */
class TeamMember extends SynchronizedAgent {
  private final Set<String> team;

  TeamMember(String name, Set<String> team, AgentSynchronizer sync) {
    super(name, sync);
    this.team = team;
  }

  @Override
  protected boolean validateConfig() {
    return team.contains(getName());
  }

  @Override
  protected Map<String, Object> run() throws InterruptedException {
    Phases phases = joinPhases(team, "collect", "process", "publish");
    while (true) {
      work(phases.current(), phases.round());
      phases.advance(); // waits for the whole team
    }
  }

  private void work(String phase, long round) throws InterruptedException {
    System.out.println(getName() + " begins " + phase + " in round " + round);
    Thread.sleep(ThreadLocalRandom.current().nextInt(50)); // Do the real work here.
    System.out.println(getName() + " finished " + phase + " in round " + round);
  }

  public static void main(String[] args) throws Exception {
    Duration timeout = Durations.parse(args[2]).orElseThrow();
    try (AgentSynchronizer sync = AgentSynchronizer.builder().timeout(timeout).build()) {
      TeamMember member = new TeamMember(args[0], Set.of(args[1].split(",", -1)), sync);
      member.waitForName(refusal -> System.err.println(refusal.getMessage()));
      member.execute();
    }
  }
}
