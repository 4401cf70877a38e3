package io.agentsync.internal.session.worker;

import static io.agentsync.internal.session.worker.Admission.Simple.PASS;

import io.agentsync.internal.diagnosis.text.HeldCall;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.JobTeammates;
import io.agentsync.internal.session.watch.JobTeammates.Teammate;
import io.agentsync.internal.session.watch.RefusedReplays;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.ReplayRule;
import io.agentsync.internal.syncpoint.Replays;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Replay;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link ReplayRule} to this process's calls at one sync point of a job. It records that a
 * restarted agent has come back, and holds its replay until its restarted teammates have too. It
 * also refuses what {@link RefusedReplays} finds.
 *
 * <p>This class is not thread-safe.
 */
final class ReplayGate {

  /** Most teammates come back within this time, which spares the reading of the whole job. */
  private static final long BEFORE_READING_THE_JOB = Duration.ofMillis(500).toNanos();

  /** What is known about one call. Times are {@link Ticker} values. */
  private static final class Replaying {
    final long began;

    /** When each failed start of a teammate was first seen, by the ID of its registration. */
    final Map<String, Long> failures = new HashMap<>();

    @Nullable Replay written;
    boolean compared;
    boolean recorded;

    Replaying(long began) {
      this.began = began;
    }
  }

  private final SessionContext context;
  private final JournalName name;
  private final Peers peers;
  private final HeldCalls held;
  private final RefusedReplays refusals;
  private final JobTeammates teammates;
  private final Map<PendingOperation<?>, Replaying> calls = new WeakHashMap<>();

  ReplayGate(
      SessionContext context,
      JournalName name,
      Peers peers,
      HeldCalls held,
      RefusedReplays refusals) {
    this.context = context;
    this.name = name;
    this.peers = peers;
    this.held = held;
    this.refusals = refusals;
    this.teammates = new JobTeammates(context, name);
  }

  /** Judges the step of a call that arrives. */
  Admission admit(
      PendingOperation<?> call, JoinRequest request, Step<?> step, SyncPoint point, Moment now) {
    Generation completed = replayedBy(call, request, step, point);
    if (completed == null) {
      return PASS;
    }
    Replaying replay = calls.computeIfAbsent(call, any -> new Replaying(context.ticker().nanos()));
    ReplayRule rule = new ReplayRule(point, completed);
    boolean waits =
        request.session().isPresent() && Replays.repeatsArrival(request, completed, point, now);
    Map<String, Teammate> team =
        teammates.of(waits ? completed.arrived() : Set.of(request.agent()), replay.began);
    Teammate own = team.remove(request.agent());
    Optional<String> culprit =
        own == null ? Optional.empty() : culprit(request, own, team, replay, completed);
    Admission admission =
        culprit.isPresent()
            ? new Admission.Refuse(refusals.refuse(request.agent(), culprit.get()))
            : record(request, own, replay, rule, now);
    if (admission == PASS && waits) {
      admission = awaitTeammates(call, request, team, replay, rule);
    }
    // Only the last agent to come back wakes the others, so that the writes grow linearly.
    if (admission == PASS && replay.written != null) {
      notifyOthers(rule);
    }
    if (admission == PASS || admission instanceof Admission.Fail || culprit.isPresent()) {
      calls.remove(call);
      if (calls.isEmpty()) {
        teammates.forget();
      }
    }
    return admission;
  }

  /** Returns the generation whose outcome a step returns, if an earlier call has arrived there. */
  private static @Nullable Generation replayedBy(
      PendingOperation<?> call, JoinRequest request, Step<?> step, SyncPoint point) {
    Object result = step instanceof Step.Done<?> done ? done.result() : null;
    long number = 0;
    if (result instanceof SyncResult it && it.late() && it.success()) {
      number = it.generation();
    } else if (result instanceof SyncStatus it && call.claim() == null) {
      number = it.generation();
    }
    Generation ended = number == 0 ? null : point.oldOutcomes().whole(number).orElse(null);
    return ended != null
            && ended.completed()
            && ended.asPhase().isEmpty()
            && ended.arrivalOf(request.agent()).isPresent()
        ? ended
        : null;
  }

  /**
   * Returns the agent because of which a call is refused (JOB-17). A teammate that was refused
   * during this start has other work too, so its stored payload is outdated.
   */
  private Optional<String> culprit(
      JoinRequest request,
      Teammate own,
      Map<String, Teammate> team,
      Replaying replay,
      Generation completed) {
    if (!replay.compared && refusals.isOtherWork(request, completed)) {
      return Optional.of(request.agent());
    }
    replay.compared = true;
    Instant began = own.start().at().wall();
    return team.entrySet().stream()
        .filter(it -> it.getValue().wasRefusedAfter(began))
        .map(Map.Entry::getKey)
        .min(String::compareTo)
        .filter(any -> own.ending() instanceof Ending.Running && !refusals.isResumed());
  }

  /** Only a registered agent that has been started again can be waited for, and needs a record. */
  private Admission record(
      JoinRequest request, @Nullable Teammate own, Replaying replay, ReplayRule rule, Moment now) {
    if (replay.recorded) {
      return PASS;
    }
    Generation completed = rule.completed();
    Replay written = replay.written;
    if (own != null
        && rule.isAway(request.agent(), own.start().at())
        && (written == null || !isIn(rule, written))) {
      written =
          new Replay(
              context.ids().next(),
              completed.number(),
              completed.nonce(),
              request.agent(),
              request.session(),
              now);
      replay.written = written;
      return new Admission.Write(written);
    }
    replay.recorded = true;
    return PASS;
  }

  private static boolean isIn(ReplayRule rule, Replay written) {
    return rule.point()
        .replays()
        .of(rule.completed(), written.agent())
        .filter(it -> it.op().equals(written.op()))
        .isPresent();
  }

  private void notifyOthers(ReplayRule rule) {
    Set<String> others =
        rule.point().replays().of(rule.completed()).stream()
            .filter(it -> !context.ids().isOwn(it.op()))
            .flatMap(it -> it.session().stream())
            .collect(Collectors.toSet());
    if (!others.isEmpty()) {
      peers.notifySessions(others, name);
    }
  }

  private Admission awaitTeammates(
      PendingOperation<?> call,
      JoinRequest request,
      Map<String, Teammate> team,
      Replaying replay,
      ReplayRule rule) {
    Generation completed = rule.completed();
    Map<String, Teammate> away = new HashMap<>(team);
    away.entrySet()
        .removeIf(it ->
            !rule.isAway(it.getKey(), it.getValue().start().at())
                || it.getValue().ending().isDone());
    long now = context.ticker().nanos();
    long untilReading = replay.began + BEFORE_READING_THE_JOB - now;
    if (!away.isEmpty() && untilReading <= 0) {
      List<SyncPoint> job = teammates.waits(replay.began);
      away.entrySet()
          .removeIf(
              it -> rule.hasSkipped(it.getKey(), it.getValue().start().at(), request.agent(), job));
    }
    if (away.isEmpty()) {
      return PASS;
    }
    Set<String> failed = new HashSet<>();
    boolean lost = false;
    Duration grace = call.lossGrace();
    for (Map.Entry<String, Teammate> each : away.entrySet()) {
      if (!(each.getValue().ending() instanceof Ending.Running)) {
        failed.add(each.getKey());
        long since = replay.failures.computeIfAbsent(each.getValue().start().op(), any -> now);
        lost |= grace != null && Duration.ofNanos(now - since).compareTo(grace) >= 0;
      }
    }
    HeldCall why =
        new HeldCall(
            failed.isEmpty() ? HeldCall.Why.RESTARTED : HeldCall.Why.FAILED_AFTER_RESTART,
            request.agent(),
            failed.isEmpty() ? away.keySet() : failed,
            name.id(),
            completed.number(),
            SyncSpaces.scopeOf(name.space()));
    if (lost && untilReading <= 0) {
      return held.failure(SyncOutcome.AGENT_LOST, completed, why);
    }
    Duration pause = untilReading > 0 ? Duration.ofNanos(untilReading) : Ticker.TICK;
    // The caller may be about to replay for a teammate, so it gets its future now.
    call.limit().markUnderway();
    return held.hold(call, completed, pause, () -> why);
  }
}
