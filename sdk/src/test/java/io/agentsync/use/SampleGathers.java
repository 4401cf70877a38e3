package io.agentsync.use;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.Gathers;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.Delivery;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/**
 * Fills a store of any engine with gathers and samples, and describes such a store. This file uses
 * only the public API, so that it runs by itself with a release or in an engine's module.
 */
final class SampleGathers {

  private static final String RUN = "nightly";
  private static final Duration LONG_ENOUGH_FOR_SAMPLES = Duration.ofSeconds(20);

  private SampleGathers() {}

  /** Takes {@code fill STORE} or {@code describe STORE FILE}. Describing changes the store. */
  public static void main(String[] arguments) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(arguments[1])) {
      if (arguments[0].equals("fill")) {
        fill(sync);
        // Closing would deregister the hung workers, which hides their samples.
        Runtime.getRuntime().halt(0);
      }
      Files.write(Path.of(arguments[2]), describeAndContinue(sync));
    }
  }

  private static void fill(AgentSynchronizer sync) throws Exception {
    sync.meet("barrier", "a", Set.of("a"), SyncOptions.builder().payload("grüße").build());
    sync.agent("a").deliver("complete", me -> Map.of("notes", List.of("grüße €", 1.5, true)));
    sync.gathers().deliver("complete", "b", null);
    sync.gathers().deliver("complete", "stranger", "unexpected");
    lead(sync, "complete").from("a", "b").await();

    AgentSynchronizer job = sync.inRun(RUN);
    job.gathers().deliver("removed", "a", "archived");
    lead(job, "removed").expect(1).await();
    job.cleanupSyncPoint("removed");

    fillWithFailures(job);
    fillWithRestarts(job);
    fillWithHungWorkers(job);
  }

  private static void fillWithFailures(AgentSynchronizer job) throws Exception {
    Gathers gathers = job.gathers();
    gathers.deliver("partial", "a", "enough");
    gathers.fail("partial", "b", WorkerFailure.threw(new IOException("no sources")));
    gathers.fail("partial", "c", WorkerFailure.exited(3, "exited with code 3"));
    lead(job, "partial").from("a", "b", "c", "d").atLeast(1).poll(Duration.ofSeconds(1));
    job.excuseAgent("partial", "d", "not needed");

    job.agent("quitter").run(me -> gathers.start("lost", "quitter"));
    lead(job, "lost").from("quitter").lossGrace(Duration.ofSeconds(1)).awaitOutcome();
  }

  /** A failed worker starts again, and delivers before the other worker, after it, or not yet. */
  private static void fillWithRestarts(AgentSynchronizer job) throws Exception {
    Gathers gathers = job.gathers();
    lead(job, "restart-in-time").from("a", "b").poll(Duration.ofSeconds(1));
    lead(job, "restart-too-late").from("a", "b").poll(Duration.ofSeconds(1));
    for (String id : List.of("restart-in-time", "restart-too-late", "restart-open")) {
      gathers.start(id, "a");
      gathers.fail(id, "a", WorkerFailure.reported("first attempt"));
      gathers.start(id, "a");
    }
    gathers.deliver("restart-in-time", "a", "second attempt");
    for (String id : List.of("restart-in-time", "restart-too-late", "restart-open")) {
      gathers.deliver(id, "b", "only attempt");
    }
    gathers.deliver("restart-too-late", "a", "second attempt");
  }

  private static void fillWithHungWorkers(AgentSynchronizer job) throws Exception {
    FutureTask<?> worker =
        new FutureTask<>(() ->
            job.agent("thread")
                .deliver(
                    "hung",
                    me -> {
                      me.doing("asking the model", Duration.ofSeconds(1));
                      new CountDownLatch(1).await();
                      return "never";
                    }));
    new Thread(worker, "researcher").start();
    // The command ends with this JVM, which holds its standard input.
    job.gathers().supervise("hung", "command", "script", new ProcessBuilder("cat"), start -> {});
    lead(job, "hung").from("thread", "command").within(LONG_ENOUGH_FOR_SAMPLES).awaitOutcome();
  }

  /**
   * Returns what the store holds, and then what new calls get, one fact a line. No fact depends on
   * the current time or on the wording of a message.
   */
  static List<String> describeAndContinue(AgentSynchronizer sync) throws InterruptedException {
    List<String> facts = new ArrayList<>();
    for (SyncStatus point : sync.listActiveSyncPoints()) {
      String id = point.syncId();
      Gathers gathers = point.run().map(sync::inRun).orElse(sync).gathers();
      facts.add(
          "%s: run %s, outcome %s, ended %s"
              .formatted(id, point.run(), point.outcome(), point.endedAt()));
      gathers.status(id).ifPresent(status -> describe(status, facts));
      gathers.result(id, Object.class).ifPresent(it -> facts.add("  " + outcome(it)));
    }
    facts.add("payloads of barrier: " + sync.awaitSyncPoint("barrier").payloads());
    describeSamples(sync, facts);

    AgentSynchronizer job = sync.inRun(RUN);
    facts.add("next generation: " + sync.meet("barrier", "a", Set.of("a")).generation());
    facts.add("lead of removed: " + outcome(lead(job, "removed").expect(1).awaitOutcome()));
    for (String id : List.of("restart-in-time", "restart-too-late", "restart-open")) {
      facts.add("delivery to " + id + ": " + deliverToday(job, id));
      facts.add("lead of " + id + ": " + outcome(lead(job, id).from("a", "b").awaitOutcome()));
    }
    return facts;
  }

  /** Another result for a worker that has one is refused. */
  private static Delivery.Status deliverToday(AgentSynchronizer job, String id) {
    try {
      return job.gathers().deliver(id, "a", "today").status();
    } catch (InvalidRequestException refused) {
      return Delivery.Status.ALREADY_DELIVERED;
    }
  }

  private static void describe(GatherStatus gather, List<String> facts) {
    facts.add(
        "  expected %s, at least %s, succeeded %s, unexpected %s, late %s, collected %s"
            .formatted(
                gather.expected(),
                gather.atLeast(),
                new TreeSet<>(gather.succeeded()),
                new TreeSet<>(gather.unexpected()),
                new TreeSet<>(gather.late()),
                gather.collected()));
    new TreeMap<>(gather.failures())
        .forEach((worker, why) ->
            facts.add(
                "  %s is %s: exception %s, exit code %s, cause %s"
                    .formatted(
                        worker,
                        why.kind(),
                        why.exception(),
                        why.exitCode(),
                        why.cause().map(cause -> cause.kind()))));
  }

  private static void describeSamples(AgentSynchronizer sync, List<String> facts) {
    AgentActivity java = sync.registry().activity("thread").orElseThrow();
    ThreadEvidence thread = java.thread().orElseThrow();
    facts.add("step of thread: " + java.step().orElseThrow());
    facts.add(
        "sample of thread: %s %s %s".formatted(thread.name(), thread.state(), thread.frames()));
    ProcessEvidence command =
        sync.registry().activity("command").orElseThrow().processes().orElseThrow();
    facts.add("sample of command: " + command.blocked());
  }

  private static String outcome(Gathered<Object> found) {
    return found.result().outcome() + " " + new TreeMap<>(found.values());
  }

  private static Gathering<Object> lead(AgentSynchronizer sync, String id) {
    return sync.gathers().gather(id, "lead", Object.class);
  }
}
