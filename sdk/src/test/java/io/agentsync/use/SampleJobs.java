package io.agentsync.use;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/**
 * Fills a store of any engine with jobs, and describes such a store. This file needs only the
 * library, so that it runs by itself with a release or in an engine's module.
 */
final class SampleJobs {

  // The names of these types and of their components are part of the recorded workers' names.
  enum Depth {
    BRIEF,
    FULL
  }

  record Source(String site, LocalDate since) {}

  record Topic(
      String title,
      int pages,
      Depth depth,
      List<Source> sources,
      Map<String, BigDecimal> budget,
      Optional<String> note) {}

  record Finding(String title, String foundBy) {}

  /** The same input twice gets two workers. */
  private static final List<Topic> TOPICS =
      List.of(topic("solar"), topic("grüße €"), topic("solar"), topic("tides"), topic("wind"));

  private static final List<String> WORDS = List.of("solar power", "grüße €", "wind");
  private static final String GATHER = "research";
  private static final String HALF_FINISHED = "half-finished";
  private static final Duration LONGEST_TIMEOUT = Duration.ofDays(3650);
  private static final CleanupOptions ALL_ENDED =
      new CleanupOptions(Duration.ZERO, Set.of(SyncState.COMPLETED, SyncState.ERROR), false);

  private SampleJobs() {}

  /** Takes {@code fill STORE} or {@code describe STORE FILE}. Describing changes the store. */
  public static void main(String[] arguments) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(arguments[1])) {
      if (arguments[0].equals("fill")) {
        fill(sync);
        // The lead and the workers of the half-finished job die with the process.
        Runtime.getRuntime().halt(0);
      }
      Files.write(Path.of(arguments[2]), describeAndContinue(sync));
    }
  }

  private static Topic topic(String title) {
    return new Topic(
        title,
        title.length(),
        title.equals("solar") ? Depth.FULL : Depth.BRIEF,
        List.of(new Source("example.org", LocalDate.of(2020, 2, 29))),
        Map.of("search", new BigDecimal("19.90"), "model", BigDecimal.TEN),
        title.equals("solar") ? Optional.of("urgent") : Optional.empty());
  }

  private static void fill(AgentSynchronizer sync) throws Exception {
    try (SyncJob job = sync.job("cleaned-up")) {
      research(job, "none").await();
    }
    try (SyncJob job = sync.job("cleaned-up-failure")) {
      research(job, "wind").awaitOutcome();
    }
    sync.cleanup(ALL_ENDED);

    try (SyncJob job = sync.job("completed")) {
      meet(job);
      research(job, "none").await();
    }
    try (SyncJob job = sync.job("partial")) {
      research(job, "wind").atLeast(2).await();
    }
    try (SyncJob job = sync.job("failed")) {
      research(job, "wind").awaitOutcome();
    }
    try (SyncJob job = sync.job("reopened")) {
      research(job, "wind").awaitOutcome();
      job.reopen();
      research(job, "none").await();
    }
    try (SyncJob job = sync.job("canceled")) {
      job.synchronizer().gathers().deliver("open", "a", "kept");
      job.synchronizer()
          .gathers()
          .gather("open", "lead", String.class)
          .from("a", "b")
          .poll(Duration.ofSeconds(1));
      job.cancel("wrong input");
    }
    leaveHalfFinished(sync.job(HALF_FINISHED));
  }

  private static FanOut<String, Finding> research(SyncJob job, String failing) {
    return job.fanOut(
        GATHER,
        WORDS,
        Finding.class,
        (me, word) -> {
          if (word.equals(failing)) {
            throw new IOException("no sources");
          }
          return new Finding(word, "the release");
        });
  }

  private static long meet(SyncJob job) throws InterruptedException {
    SyncOptions options = SyncOptions.builder().payload("grüße").build();
    return job.synchronizer().meet("plan", "planner", Set.of("planner"), options).generation();
  }

  /**
   * Returns when three workers have delivered, and the other two are in the middle of their work.
   */
  private static void leaveHalfFinished(SyncJob job) throws InterruptedException {
    CountDownLatch reached = new CountDownLatch(TOPICS.size());
    var _ =
        job.fanOut(
                GATHER,
                TOPICS,
                Finding.class,
                (me, topic) -> {
                  if (Set.of("tides", "wind").contains(topic.title())) {
                    reached.countDown();
                    new CountDownLatch(1).await();
                  }
                  return new Finding(topic.title(), "the release");
                })
            .within(LONGEST_TIMEOUT)
            .onResult((topic, finding) -> reached.countDown())
            .awaitAsync();
    reached.await();
  }

  /**
   * Returns what the store holds, and then what new calls get, one fact a line. No fact depends on
   * the current time or on the wording of a message.
   */
  static List<String> describeAndContinue(AgentSynchronizer sync) throws InterruptedException {
    List<String> facts = new ArrayList<>();
    for (JobSummary job : jobs(sync)) {
      // The outcome of the half-finished job changes at its deadline.
      if (!job.id().equals(HALF_FINISHED)) {
        facts.add(
            "%s: %s, cleaned up %s, from %s to %s"
                .formatted(
                    job.id(), job.outcome().name(), job.cleanedUp(), job.started(), job.ended()));
        describe(InternalAccess.admin(sync).reports().jobs().read(Scope.ofJob(job.id())), facts);
      }
    }
    facts.add("problems: " + problems(sync));

    try (SyncJob job = sync.job(HALF_FINISHED)) {
      GatherStatus gather = job.synchronizer().gathers().status(GATHER).orElseThrow();
      facts.add(HALF_FINISHED + " has the results of " + new TreeSet<>(gather.succeeded()));
      if (gather.point().deadline().orElseThrow().isBefore(Instant.now())) {
        job.reopen();
      }
      runAgain(job, TOPICS, facts);
    }
    for (String id : List.of("completed", "failed", "reopened", "canceled")) {
      try (SyncJob job = sync.job(id)) {
        runAgain(job, WORDS, facts);
      }
    }
    for (String id : List.of("partial", "failed", "cleaned-up-failure")) {
      try (SyncJob job = sync.job(id)) {
        job.reopen(GATHER);
        facts.add("reopened " + id);
        runAgain(job, WORDS, facts);
      }
    }
    try (SyncJob job = sync.job("completed")) {
      facts.add("generation of plan in completed: " + meet(job));
    }

    sync.cleanup(ALL_ENDED);
    sync.cleanup(
        new CleanupOptions(
            Duration.ZERO,
            ALL_ENDED.states(),
            Optional.empty(),
            Optional.of(Duration.ZERO),
            false));
    facts.add(
        "jobs after deleting the history: " + jobs(sync).stream().map(JobSummary::id).toList());
    facts.add("problems: " + problems(sync));
    return facts;
  }

  private static void describe(JobStory story, List<String> facts) {
    story
        .cancellation()
        .ifPresent(it -> facts.add("  canceled by %s: %s".formatted(it.actor(), it.reason())));
    for (JobStory.Wait wait : story.waits()) {
      facts.add(
          "  %s, generation %d: %s"
              .formatted(
                  wait.id(), wait.point().status().generation(), wait.point().status().outcome()));
      for (JobStory.Stay stay : wait.stays()) {
        stay.payload().ifPresent(it -> facts.add("    %s brought %s".formatted(stay.agent(), it)));
      }
      wait.work().stream().map(SampleJobs::describe).sorted().forEach(facts::add);
    }
  }

  private static String describe(JobStory.Work work) {
    return "    %s is %s: result %s, exception %s"
        .formatted(
            work.agent(),
            work.state().name(),
            work.result(),
            work.fault().flatMap(fault -> fault.detail().rootException()));
  }

  /** Repeats a fan-out, and notes which workers had to run. */
  private static void runAgain(SyncJob job, List<?> inputs, List<String> facts)
      throws InterruptedException {
    Set<String> ran = new ConcurrentSkipListSet<>();
    Gathered<Finding> found =
        job.fanOut(
                GATHER,
                inputs,
                Finding.class,
                (me, input) -> {
                  ran.add(me.name());
                  String title = input instanceof Topic topic ? topic.title() : input.toString();
                  return new Finding(title, "today");
                })
            .within(LONGEST_TIMEOUT)
            .awaitOutcome();
    facts.add(
        "%s again: %s, canceled %s, ran %s"
            .formatted(job.id(), found.result().outcome(), found.canceled(), ran));
    IntStream.range(0, inputs.size())
        .mapToObj(i ->
            "  %s: %s, failure %s"
                .formatted(
                    found.workers().get(i),
                    found.value(i),
                    found.failure(i).map(WorkerFailure::kind)))
        .forEach(facts::add);
  }

  private static List<JobSummary> jobs(AgentSynchronizer sync) {
    return InternalAccess.admin(sync).reports().jobs().since(Instant.EPOCH).jobs().stream()
        .sorted(Comparator.comparing(JobSummary::id))
        .toList();
  }

  private static List<Check> problems(AgentSynchronizer sync) {
    return sync.checkUp().stream().filter(it -> it.grade() == Check.Grade.PROBLEM).toList();
  }
}
