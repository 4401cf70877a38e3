package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.Step;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the progress of a registered agent that is missing from a sync point.
 *
 * @param at the sync point
 */
record Progress(AgentInfo agent, AgentActivity known, Facts at) {

  /** After a pause this long, the waiting processes log what the agent is doing. */
  static final Duration NOTEWORTHY_PAUSE = Duration.ofSeconds(10);

  /** Progress this recent counts in any wait. Samplers need about as long to notice a pause. */
  static final Duration RECENT = Duration.ofSeconds(5);

  /** A sample of work is outdated after this long without progress: its sampler has stopped. */
  private static final Duration WORK_EXPIRES = Duration.ofSeconds(15);

  /** Keeps an agent whose steps take milliseconds from raising an alarm with one slow call. */
  private static final Duration LEAST_UNUSUAL_PAUSE = Duration.ofSeconds(60);

  /** Leaves room for steps that are merely slower than the slowest one so far. */
  private static final int UNUSUAL_FACTOR = 3;

  /** Returns the progress of an agent, or empty if it is not registered. */
  static Optional<Progress> of(MissingAgent agent) {
    return agent
        .registered()
        .flatMap(
            info ->
                agent
                    .at()
                    .registry()
                    .activity(agent.id())
                    .map(
                        known ->
                            agent
                                .lastSighting()
                                .filter(seen -> seen.workerOf().isEmpty())
                                .map(seen -> including(seen, known, agent))
                                .orElse(known))
                    .map(known -> new Progress(info, known, agent.at())));
  }

  /** Counts an agent's last wait as progress. With sampling off, only the sync point records it. */
  private static AgentActivity including(Sighting seen, AgentActivity known, MissingAgent agent) {
    boolean waited =
        seen.generation().stream()
            .flatMap(generation -> generation.claims().stream())
            .anyMatch(claim -> claim.agent().equals(agent.id()) && claim.session().isPresent());
    Instant resumed =
        seen.endBy(agent.horizon()).filter(end -> waited).map(End::due).orElse(seen.at());
    Instant latest = Collections.max(List.of(known.lastProgress(), resumed));
    return new AgentActivity(
        known.agentId(),
        Collections.min(List.of(latest, agent.at().now())),
        known.step().filter(step -> step.since().isAfter(seen.at())),
        known.longestEarlierStep(),
        known.thread(),
        known.processes(),
        known.rejectedArrival());
  }

  /** Returns whether progress at a given time suggests that the agent is still on its way. */
  static boolean isRecent(Instant progress, Facts at) {
    // In a long wait, agents that report their steps do so less often.
    Duration limit = Collections.max(List.of(RECENT, at.status().waited().dividedBy(10)));
    return !progress.plus(limit).isBefore(at.now());
  }

  /** Adds all that is known about the agent's progress to a cause. */
  CauseFacts addTo(CauseFacts cause) {
    Optional<Step> step = known.step();
    CauseFacts facts =
        activity()
            .addTo(cause)
            .with(Fact.PROGRESS, known.lastProgress())
            .with(Fact.STEP, step.map(Step::since))
            .with(Fact.EXPECTED, step.flatMap(Step::expected).map(Duration::toMillis))
            .with(Fact.LONGEST, known.longestEarlierStep().map(Duration::toMillis))
            .with(
                Fact.REJECTED, known.rejectedArrival().map(it -> it.syncId() + ": " + it.reason()));
    if (sampled() == Activity.UNKNOWN) {
      return facts;
    }
    String observed =
        Stream.concat(
                known.thread().map(ThreadEvidence::describe).stream(),
                known.processes().map(ProcessEvidence::describe).stream())
            .collect(Collectors.joining("; "));
    return facts
        .withDescription(Fact.OBSERVED, observed)
        .with(Fact.USUAL, at.past().usual().map(Duration::toMillis));
  }

  private Activity activity() {
    if (known
        .rejectedArrival()
        .filter(it -> it.syncId().equals(at.status().syncId()))
        .isPresent()) {
      return Activity.REJECTED;
    }
    Activity sampled = sampled();
    boolean advancing =
        switch (sampled.outlook()) {
          case PROGRESS, BLOCKED -> false;
          case NO_EVIDENCE ->
              sampled == Activity.UNKNOWN
                  && hasProgressed()
                  && (isRecent(known.lastProgress(), at) || keepsItsPace());
          // Every call that hangs began recently at first, so that alone means nothing.
          case SLOW_OR_HUNG -> keepsItsPace();
        };
    return advancing ? Activity.ADVANCING : sampled;
  }

  /** Returns what the samples show. A thread may be waiting for a child process that is working. */
  private Activity sampled() {
    Activity processes = known.processes().map(Activity::of).orElse(Activity.UNKNOWN);
    Activity found =
        known
            .thread()
            .map(Activity::of)
            .filter(it -> it.outlook() == Activity.Outlook.BLOCKED || !processes.isProgress())
            .orElse(processes);
    return found.isProgress() && pause().compareTo(WORK_EXPIRES) > 0 ? Activity.UNKNOWN : found;
  }

  private boolean hasProgressed() {
    return known.lastProgress().isAfter(agent.registeredAt());
  }

  /** Returns whether the agent has progressed late in this wait, and this pause is nothing new. */
  private boolean keepsItsPace() {
    return pause().compareTo(at.status().waited().dividedBy(2)) < 0
        && known
            .longestEarlierStep()
            .filter(longest -> pause().compareTo(longest) <= 0)
            .isPresent();
  }

  private Duration pause() {
    return Duration.between(known.lastProgress(), at.now());
  }

  Optional<Alarm> alarm() {
    if (sampled() == Activity.DEADLOCKED) {
      return Optional.of(Alarm.DEADLOCK);
    }
    return alarmDue()
        .filter(at.now()::isAfter)
        .map(due -> stepDue().isPresent() ? Alarm.OVERDUE_STEP : Alarm.UNUSUAL_PAUSE);
  }

  /** Returns when an alarm is due. The agent's own estimate takes precedence over its past. */
  private Optional<Instant> alarmDue() {
    // An agent that is waiting for other agents is not responsible for the time that this takes.
    // Nothing would notice the progress of a detached process.
    if (agent.waitingAt().isPresent()
        || sampled() == Activity.SYNC_POINT
        || sampled() == Activity.DETACHED) {
      return Optional.empty();
    }
    return stepDue().or(this::pauseIsUnusualFrom);
  }

  private Optional<Instant> stepDue() {
    return known.step().flatMap(step -> step.expected().map(step.since()::plus));
  }

  private Optional<Instant> pauseIsUnusualFrom() {
    return known
        .longestEarlierStep()
        .map(
            longest ->
                Collections.max(List.of(LEAST_UNUSUAL_PAUSE, longest.multipliedBy(UNUSUAL_FACTOR))))
        .map(known.lastProgress()::plus);
  }

  /**
   * Returns the times at which there may be something new to report, even if nothing is written.
   */
  Stream<Instant> turningPoints() {
    boolean pausing = sampled().outlook().compareTo(Activity.Outlook.NO_EVIDENCE) > 0;
    return Stream.concat(
        alarmDue().stream(),
        pausing ? Stream.of(known.lastProgress().plus(NOTEWORTHY_PAUSE)) : Stream.empty());
  }
}
