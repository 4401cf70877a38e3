package io.agentsync.cli.diagnosis;

import io.agentsync.cli.diagnosis.Ledger.Entry;
import io.agentsync.cli.diagnosis.Ledger.Result;
import io.agentsync.cli.diagnosis.RandomProgram.Meet;
import io.agentsync.model.SyncOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Requires each start of a program to have the outcomes and payloads that it has in an empty store,
 * and at the same times. It replays the {@link Ledger} of one sync point on a model of a barrier,
 * which begins each start empty. A first start does have an empty store, and so tests the model.
 *
 * <p>What an earlier start has left may matter only with the warning that a killed agent's arrival
 * still counts, and only where {@link RestartTruth} allows that warning.
 */
final class OutcomeCheck {

  private final String syncId;
  private final Ledger ledger;
  private final List<PlayedAgent> played;

  /** The arrivals of the open generation. Between two starts, these are what a kill has left. */
  private final List<Entry> open = new ArrayList<>();

  /** What a latecomer of this start may get. */
  private final List<Result> lateResults = new ArrayList<>();

  /** The agents that are excused from the open generation. */
  private final Set<String> excused = new HashSet<>();

  private Instant deadline = Instant.MAX;
  private boolean mayWarn;

  /** Whether the ledger no longer shows which arrivals count, which ends the checks. */
  private boolean lostTrack;

  /**
   * Begins with an unused sync point.
   *
   * @param played the executions of all starts so far, the oldest first
   */
  OutcomeCheck(String syncId, Ledger ledger, List<PlayedAgent> played) {
    this.syncId = syncId;
    this.ledger = ledger;
    this.played = played;
  }

  /** Checks a start that has used the sync point, once all of its processes have ended. */
  void checkStart() {
    List<Entry> calls = ledger.callsAt(syncId);
    List<String> warnings = ledger.warningsAt(syncId);
    lostTrack |= !warnings.isEmpty() && truthOf(calls.get(0)).allowsWarning();
    open.clear();
    lateResults.clear();
    mayWarn = false;
    for (Instant now : ledger.moments()) {
      if (!lostTrack) {
        replay(now, calls.stream().filter(it -> it.arrived.equals(now)).toList());
      }
    }
    require(lostTrack || mayWarn || warnings.isEmpty(), "a needless warning", warnings);
  }

  private RestartTruth truthOf(Entry call) {
    return new RestartTruth(open, call, played);
  }

  private void replay(Instant now, List<Entry> arriving) {
    for (Entry call : arriving) {
      mayWarn |= truthOf(call).allowsWarning();
      lostTrack |= truthOf(call).looksLikeAnotherRestart();
    }
    removeThoseThatGaveUp(now);
    // An overdue generation stays open until a process sees it.
    boolean seen = !arriving.isEmpty() || open.stream().anyMatch(it -> !it.isDeadAt(now));
    if (!open.isEmpty() && seen && !now.isBefore(deadline)) {
      Meet barrier = open.get(0).barrier;
      boolean enough = open.size() >= barrier.atLeast().orElse(barrier.team().size());
      end(enough ? SyncOutcome.FORCED : SyncOutcome.TIMED_OUT, now);
    }
    arriving.forEach(this::arrive);
    if (excused.addAll(ledger.excusedAt(syncId, now, now))) {
      endIfComplete(now);
    }
    removeThoseThatGaveUp(now);
    for (Entry call : open) {
      require(call.killed || call.left.isAfter(now), "a wait has ended early", call);
    }
  }

  private void arrive(Entry call) {
    if (lateResults.contains(call.result)) {
      return;
    } else if (open.isEmpty()) {
      deadline = call.arrived.plus(call.barrier.timeout());
      excused.clear();
    }
    open.add(call);
    endIfComplete(call.arrived);
  }

  private void endIfComplete(Instant now) {
    Set<String> accounted = new HashSet<>(excused);
    open.forEach(it -> accounted.add(it.agent.name));
    if (accounted.containsAll(open.get(0).barrier.team())) {
      end(SyncOutcome.COMPLETED, now);
    }
  }

  private void end(SyncOutcome outcome, Instant now) {
    Map<String, Integer> payloads = new TreeMap<>();
    open.forEach(it -> payloads.put(it.agent.name, ledger.start()));
    Result expected = new Result(outcome, payloads, false);
    for (Entry call : open) {
      require(
          call.left.equals(now)
              ? call.result == null || expected.equals(call.result)
              : call.isDeadAt(now),
          "an empty store gives %s at %s".formatted(expected, now),
          call);
    }
    if (outcome.success() && open.size() < open.get(0).barrier.team().size()) {
      lateResults.add(new Result(outcome, payloads, true));
    }
    excused.clear();
    open.clear();
  }

  /** A loss is noticed in real time, so the model takes its moment from the ledger. */
  private void removeThoseThatGaveUp(Instant now) {
    List<Entry> gone =
        open.stream()
            .filter(it -> it.left.equals(now) && !it.killed)
            .filter(it -> it.result == null || it.got(SyncOutcome.AGENT_LOST))
            .toList();
    open.removeAll(gone);
    for (Entry call : gone) {
      Result loss = call.result;
      if (loss != null) {
        require(hasLostATeammate(call), "no agent of this start was lost", call);
        require(
            loss.payloads().values().stream().allMatch(it -> it == ledger.start()),
            "a payload is from an earlier start",
            call);
        // Under executeAll, a loss may or may not end the generation with its dead arrivals.
        lostTrack |= open.stream().anyMatch(it -> it.isDeadAt(now));
      }
      // The withdrawal has raced with the end of the generation.
      lostTrack |= open.stream().anyMatch(it -> it.left.equals(now) && it.result != null);
      // executeAll interrupts in real time, so the next step may arrive before the withdrawal is
      // stored. That arrival then joins the old generation, and gets its deadline.
      lostTrack |= loss == null && call.agent.isInGroup() && open.isEmpty() && isCalledAfter(now);
    }
  }

  private boolean isCalledAfter(Instant step) {
    Instant next = step.plus(ProgramPlayer.STEP);
    return ledger.callsAt(syncId).stream().anyMatch(it -> it.arrived.equals(next));
  }

  private boolean hasLostATeammate(Entry call) {
    return played.stream()
        .filter(it -> it.start == ledger.start() && call.barrier.team().contains(it.name))
        .anyMatch(
            it ->
                it.endedAt.isBefore(call.left)
                    || (it != call.agent && it.endedAt.equals(call.left)));
  }

  private void require(boolean right, String fault, Object found) {
    if (!right && !lostTrack) {
      throw new AssertionError(fault + "\n  in " + found);
    }
  }
}
