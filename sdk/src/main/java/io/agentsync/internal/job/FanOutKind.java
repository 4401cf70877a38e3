package io.agentsync.internal.job;

import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.rerun.StageRerun;
import io.agentsync.internal.rerun.StoredWorkers;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.WorkerLabels;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What differs between a fan-out in Java, a step, and a batch of the tool's commands. */
sealed interface FanOutKind {

  /** Reports that the fan-out is about to run. The rerun is present if it has run before. */
  void begins(
      Set<String> workers, WorkerLabels labels, StoredWorkers stored, Optional<StageRerun> rerun);

  /** Explains why a key cannot be recognized in a later run. */
  default String unrecognizable(String id, int index, String why) {
    return FanOutText.unrecognizable(id, index, true, why);
  }

  /** Returns this kind for inputs that the caller identifies itself. */
  default FanOutKind withOwnKeys() {
    return this;
  }

  /** Returns whether the contents of the files in the inputs count (JOB-16). */
  default boolean readsFiles() {
    return false;
  }

  /** Returns whether changed inputs get a new attempt even outside {@code resume}. */
  default boolean alwaysFollowsInputs() {
    return false;
  }

  /** Prepares the gather for being called again in one run, and returns whether it is retried. */
  default boolean prepareRepeat(String id, Set<String> workers, StoredWorkers stored)
      throws InterruptedException {
    return false;
  }

  default <T> void passResults(FanOutLead<T> lead, BiConsumer<String, T> callback) {
    lead.onResult(callback);
  }

  /** Returns the command that the workers run, or nothing if they run Java. */
  default List<String> command() {
    return List.of();
  }

  default DelayedWrites delayedWrites() {
    return new DelayedWrites();
  }

  /** Returns how many inputs can fail without failing a batch. */
  default int spare() {
    return 0;
  }

  /** Returns whether no worker is to start once more than {@link #spare} have failed. */
  default boolean failsFast() {
    return false;
  }

  private static Logger log() {
    return LoggerFactory.getLogger(LoggerNames.FAN_OUT);
  }

  /**
   * A fan-out in Java.
   *
   * @param keyed whether the application identifies the inputs itself
   */
  record Inputs(String job, boolean keyed) implements FanOutKind {
    @Override
    public void begins(
        Set<String> workers,
        WorkerLabels labels,
        StoredWorkers stored,
        Optional<StageRerun> rerun) {
      String unmatched = rerun.flatMap(StageRerun::withoutMatch).orElse(null);
      if (unmatched == null) {
        rerun.ifPresent(it -> log().info("{} (job {})", it.line(), job));
      } else {
        log().warn("In job {}, {} {}", job, unmatched, FanOutText.usualReasons(keyed));
      }
    }

    @Override
    public boolean readsFiles() {
      return !keyed;
    }

    @Override
    public FanOutKind withOwnKeys() {
      return new Inputs(job, true);
    }

    @Override
    public String unrecognizable(String id, int index, String why) {
      return FanOutText.unrecognizable(id, index, keyed, why);
    }
  }

  /** One call of a step, which follows its input even outside {@code resume}. */
  record Step(JobFanOuts job, RepeatedSteps.Mark began) implements FanOutKind {
    @Override
    public void begins(
        Set<String> workers,
        WorkerLabels labels,
        StoredWorkers stored,
        Optional<StageRerun> rerun) {
      rerun.ifPresent(it -> log().info("{} (job {})", it.line(), job.context.scope().id()));
    }

    @Override
    public String unrecognizable(String id, int index, String why) {
      return FanOutText.unrecognizableStep(id, why);
    }

    @Override
    public boolean readsFiles() {
      return true;
    }

    @Override
    public boolean alwaysFollowsInputs() {
      return true;
    }

    @Override
    public boolean prepareRepeat(String id, Set<String> workers, StoredWorkers stored)
        throws InterruptedException {
      job.attempts.forget(id);
      return job.steps.prepare(id, began, workers, stored);
    }
  }

  /**
   * A batch of {@code sync-diag fanout}.
   *
   * @param completed whether the same run of a script has already completed it with some workers
   */
  record Commands(CommandBatch batch, CommandBatch.Plan plan, Predicate<Set<String>> completed)
      implements FanOutKind {
    @Override
    public void begins(
        Set<String> workers,
        WorkerLabels labels,
        StoredWorkers stored,
        Optional<StageRerun> rerun) {
      if (completed.test(workers) && rerun.filter(StageRerun::hasOutdated).isEmpty()) {
        batch.warn(GatherWarnings.ofRepeatedBatch(plan.id()));
      }
      long done = workers.stream().filter(stored.results()::containsKey).count();
      batch.begins(List.copyOf(workers), labels, (int) done, rerun);
    }

    @Override
    public <T> void passResults(FanOutLead<T> lead, BiConsumer<String, T> callback) {
      lead.onStoredResult(callback);
    }

    @Override
    public List<String> command() {
      return plan.command();
    }

    @Override
    public DelayedWrites delayedWrites() {
      return batch.delayedWrites();
    }

    @Override
    public int spare() {
      return plan.atLeast().map(it -> plan.inputs().size() - it).orElse(0);
    }

    @Override
    public boolean failsFast() {
      return plan.failsFast();
    }
  }
}
