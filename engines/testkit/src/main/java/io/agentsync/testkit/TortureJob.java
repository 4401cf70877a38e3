package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One gather of {@link TortureContract}. Each series starts a new job at fixed times, so that the
 * processes agree on the current job without talking to each other. Every process has a worker in
 * it, which is one more than its two leads ask for.
 *
 * @param number counts the periods of {@link System#nanoTime}
 */
record TortureJob(Series series, long number) {

  static final Duration PERIOD = Duration.ofSeconds(2);

  /** The number of workers that the leads ask for. */
  static final int SIZE = TortureSyncPoint.PROCESSES - 1;

  /** The kinds of jobs, with the processes of their leads. */
  enum Series {
    /** All named workers are needed, and each job has a run in which it uses the same ID. */
    RUN(0, 1),
    /** Two of the named workers are enough. */
    NAMED(2, 3),
    /** The leads give only the number of workers, two of which are enough. */
    COUNTED(4, 0),
    /**
     * Real jobs, which all use the same names. They end early or await retries, and are reopened or
     * canceled.
     */
    JOB(1, 3);

    private final int lead;
    private final int otherLead;

    Series(int lead, int otherLead) {
      this.lead = lead;
      this.otherLead = otherLead;
    }

    boolean hasLeadIn(int process) {
      return process == lead || process == otherLead;
    }
  }

  static TortureJob current(Series series) {
    return new TortureJob(series, Math.floorDiv(System.nanoTime(), PERIOD.toNanos()));
  }

  /** Returns the job with a name that {@link #toString} has returned. */
  static TortureJob named(String name) {
    int dash = name.indexOf('-');
    return new TortureJob(
        Series.valueOf(name.substring(0, dash)), Long.parseLong(name.substring(dash + 1)));
  }

  /** Returns the next job, skipping those whose period is over. */
  TortureJob next() {
    return new TortureJob(series, Math.max(number + 1, current(series).number()));
  }

  TortureJob previous() {
    return new TortureJob(series, number - 1);
  }

  long startNanos() {
    return number * PERIOD.toNanos();
  }

  boolean inRun() {
    return series == Series.RUN || isJob();
  }

  boolean isJob() {
    return series == Series.JOB;
  }

  String id() {
    return inRun() ? "findings" : toString();
  }

  AgentSynchronizer view(AgentSynchronizer outsideRuns) {
    if (isJob()) {
      return outsideRuns.job(toString()).synchronizer();
    }
    return inRun() ? outsideRuns.inRun(toString()) : outsideRuns;
  }

  /** Names are used again, but not so soon that a restart would hide every death. */
  String worker(int process) {
    return isJob()
        ? "worker-" + process
        : "worker-%s-%d-%d".formatted(series, process, Math.floorMod(number, 3));
  }

  Gathering<String> gathering(AgentSynchronizer view, String lead) {
    List<String> workers =
        IntStream.range(0, TortureSyncPoint.PROCESSES)
            .filter(process -> process != Math.floorMod(number, TortureSyncPoint.PROCESSES))
            .mapToObj(this::worker)
            .toList();
    Gathering<String> gathering =
        view.gathers()
            .gather(id(), lead, String.class)
            .within(Duration.ofSeconds(3))
            .lossGrace(Duration.ofMillis(300));
    return switch (series) {
      case RUN -> gathering.from(workers);
      case NAMED -> gathering.from(workers).atLeast(2);
      case COUNTED -> gathering.expect(SIZE).atLeast(2);
      case JOB ->
          switch (Math.floorMod(number, 3)) {
            case 0 -> gathering.from(workers).failFast();
            case 1 -> gathering.from(workers).quorum(3);
            default -> gathering.from(workers).retryGrace(Duration.ofMillis(300));
          };
    };
  }

  @Override
  public String toString() {
    return series + "-" + number;
  }
}
