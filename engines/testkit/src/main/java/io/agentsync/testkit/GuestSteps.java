package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Moves a team with one named member and one guest, whose phases are collect and publish. */
final class GuestSteps {

  private GuestSteps() {}

  /** Advances the named member until it has a guest, and returns the result of the guest's call. */
  static <T> T admit(Phases named, Callable<T> joining) throws Exception {
    FutureTask<T> call = new FutureTask<>(joining);
    Threads.daemon("testkit-guest", call).start();
    try {
      while (named.members().size() == 1 && !call.isDone()) {
        Thread.sleep(20);
        named.advanceWith(named.toString());
      }
      return call.get(1, TimeUnit.MINUTES);
    } finally {
      call.cancel(true);
    }
  }

  /** Advances all members, and returns the result of the first. */
  static SyncResult advance(Phases... members) throws Exception {
    return Parallel.<SyncResult>run(members.length, i -> () -> members[i].advanceWith(i)).get(0);
  }

  /** Describes what must be the same for all members of a phase. */
  static String knowledgeOf(Phases member) {
    return "%s with %s after %s"
        .formatted(
            member,
            member.members(),
            Stream.of("collect", "publish")
                .map(it -> member.resultOf(it).orElseThrow().payloads())
                .toList());
  }

  /** Starts a guest named g, which prints what it knows once it is a member, and never advances. */
  static ClientProcess startGuest(String location, Durability durability) throws IOException {
    return ClientProcess.start(List.of(), GuestSteps.class, List.of(location, durability.name()));
  }

  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .store(args[0])
            .durability(Durability.valueOf(args[1]))
            .build()) {
      new IdleGuest(sync).executeOnceNameIsFree();
    }
  }

  private static final class IdleGuest extends SynchronizedAgent {

    IdleGuest(AgentSynchronizer sync) {
      super("g", sync);
    }

    void executeOnceNameIsFree() throws Exception {
      waitForName(refusal -> {});
      execute();
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws IOException, InterruptedException {
      System.out.println(knowledgeOf(joinPhasesAsGuest("collect", "publish")));
      // The input ends with the test.
      return Map.of("input", System.in.readAllBytes().length);
    }
  }
}
