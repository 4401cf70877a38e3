package io.agentsync.internal.registry;

import io.agentsync.internal.registry.ActivityRecord.Arrived;
import io.agentsync.internal.registry.ActivityRecord.Rejected;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.RejectedArrival;
import io.agentsync.model.AgentActivity.Step;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Sleeps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an agent's two journals say about its activity in one registration.
 *
 * @param reported the progress that the agent's own journal shows
 * @param sampled the latest sample
 * @param arrived when the agent last arrived, or finished waiting
 * @param rejected the latest rejected arrival, unless an arrival has followed it
 */
public record RecordedActivity(
    ReportedProgress reported,
    Optional<Sampled> sampled,
    Optional<Moment> arrived,
    Optional<Rejected> rejected) {

  /** Fewer steps than this say too little about how long the agent usually takes. */
  private static final int ENOUGH_STEPS = 5;

  /** Once a heartbeat is this old, the sampler in the same process may have stopped too. */
  private static final Duration SAMPLER_TRUSTED = AgentLiveness.LATE;

  /** Selects the records that belong to a registration, and keeps the latest of each kind. */
  public static RecordedActivity of(Registration registration, List<ActivityRecord> records) {
    Optional<Sampled> sampled = Optional.empty();
    Optional<Moment> arrived = Optional.empty();
    Optional<Rejected> rejected = Optional.empty();
    for (ActivityRecord record : records) {
      if (record.registeredAt().toEpochMilli() != registration.since().wall().toEpochMilli()) {
        continue;
      }
      if (record instanceof Sampled sample) {
        sampled = Optional.of(sample);
      } else if (record instanceof Rejected rejection) {
        rejected = Optional.of(rejection);
      } else if (record instanceof Arrived) {
        // The end of a future's wait is written in the background, possibly after newer records.
        if (arrived.isEmpty() || !provablyPrecedes(record.written(), arrived.get())) {
          arrived = Optional.of(record.written());
        }
        rejected = rejected.filter(it -> it.at().isAfter(record.at()));
      }
    }
    return new RecordedActivity(registration.reported(), sampled, arrived, rejected);
  }

  private static boolean provablyPrecedes(Moment one, Moment other) {
    return one.comparableWith(other) && one.nanos() - other.nanos() < 0;
  }

  /** Returns the latest sample, unless a report or an arrival has superseded it. */
  public Optional<Sampled> standing() {
    return sampled.filter(it -> it.sample().progressing() || !it.at().isBefore(lastReport()));
  }

  private Instant lastReport() {
    return latest(reported.at(), arrived.map(Moment::wall).orElse(Instant.MIN));
  }

  /** Returns whether the latest sample says that the agent keeps making progress. */
  public boolean progressing() {
    return sampled.filter(it -> it.sample().progressing()).isPresent();
  }

  /**
   * Returns the activity as users see it.
   *
   * @param suspended whether the agent's process is known to be suspended
   */
  public AgentActivity activity(AgentInfo agent, boolean suspended, Sleeps sleeps, Instant now) {
    boolean running = !suspended && agent.liveness() != Liveness.DEAD;
    Instant lastReport = lastReport();
    Instant lastProgress =
        sampled
            .map(it -> latest(lastReport, sampledProgress(it, agent, running, sleeps, now)))
            .orElse(lastReport);
    // A sample of continuing progress is not repeated, so it stays true after a report.
    Optional<ActivitySample> current =
        sampled.filter(it -> !it.at().isBefore(lastReport)).map(Sampled::sample);
    Optional<ActivitySample> continuing =
        sampled.map(Sampled::sample).filter(it -> it.progressing() && running);
    return new AgentActivity(
        agent.agentId(),
        lastProgress.isAfter(now) ? now : lastProgress,
        agent.lastAction().filter(action -> !action.isEmpty()).map(this::step),
        longestEarlierStep(current),
        current.flatMap(ActivitySample::thread),
        current.or(() -> continuing).flatMap(ActivitySample::processes),
        rejected
            .filter(it -> !it.at().isBefore(reported.actionSince()))
            .map(it -> new RejectedArrival(it.syncId(), it.at(), it.reason())));
  }

  /** Continuing progress counts for as long as the process that reported it is known to run. */
  private static Instant sampledProgress(
      Sampled sampled, AgentInfo agent, boolean running, Sleeps sleeps, Instant now) {
    if (!sampled.sample().progressing()) {
      return sampled.sample().lastProgress();
    }
    if (!running) {
      return sampled.at();
    }
    Instant heard = latest(sampled.at(), agent.lastSeen());
    return sleeps.skipSince(heard).plus(SAMPLER_TRUSTED).isBefore(now) ? heard : now;
  }

  /** An arrival ends the step, so the agent cannot be late with it anymore. */
  private Step step(String action) {
    boolean ended =
        arrived.isPresent()
            && !arrived.get().wall().isBefore(reported.actionSince())
            // An agent often begins its next step in the millisecond in which its wait ends.
            && !provablyPrecedes(arrived.get(), reported.lastAction());
    return new Step(action, reported.actionSince(), ended ? Optional.empty() : reported.expected());
  }

  /** Both sources may have counted the same steps, so their counts are not added up. */
  private Optional<Duration> longestEarlierStep(Optional<ActivitySample> current) {
    // The sampler of a thread has seen every report, and also knows which time was spent waiting.
    if (current
        .filter(it -> it.thread().isPresent() && it.earlierSteps() >= ENOUGH_STEPS)
        .isPresent()) {
      return current.map(ActivitySample::longestEarlierStep);
    }
    Optional<ActivitySample> sample = sampled.map(Sampled::sample);
    if (Math.max(reported.steps(), sample.map(ActivitySample::earlierSteps).orElse(0))
        < ENOUGH_STEPS) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.of(reported.longestStep()),
            sample.map(ActivitySample::longestEarlierStep).stream())
        .max(Comparator.naturalOrder());
  }

  private static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /** Returns the recorded moments that the times of an {@link #activity} can come from. */
  public List<Moment> moments() {
    List<Moment> moments = new ArrayList<>(List.of(reported.lastReport(), reported.lastAction()));
    arrived.ifPresent(moments::add);
    sampled.ifPresent(it -> moments.addAll(List.of(it.written(), it.sample().progressed())));
    return moments;
  }
}
