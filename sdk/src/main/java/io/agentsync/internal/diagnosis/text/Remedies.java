package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.deadlock.WaitAnalysis.WaitRoot;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.AfterRestart;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Refusal;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.DiedWaiting;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltAgent;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltSyncPoint;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.SpellingOfWaiter;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Cycle;
import io.agentsync.internal.diagnosis.reason.WaitProblem.MissedFailure;
import io.agentsync.internal.diagnosis.reason.WaitProblem.OutOfStep;
import io.agentsync.internal.diagnosis.reason.WaitProblem.RepeatedPhase;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the remedies for a cause in an open wait: the advice from {@link CauseText}, followed by
 * the repairs that an operator can make. {@link TeamChange} handles a wrong team, and {@link
 * DeadlockExits} handles a deadlock.
 */
public final class Remedies {

  /** Keeps the advice short when one agent is blocking many sync points. */
  private static final int MOST_COMMANDS = 3;

  /** Gives a person enough time to investigate before the new deadline. */
  private static final Duration LEAST_EXTENSION = Duration.ofMinutes(30);

  /** Ending a gather early discards results, which ending a barrier does not. */
  private static final Comparator<Facts> GATHERS_LAST =
      Comparator.comparing(point -> point.gather().isPresent());

  private final Function<String, Facts> points;

  public Remedies(Function<String, Facts> points) {
    this.points = points;
  }

  /** Returns the ways to end a wait, the best first. */
  public List<Advice> of(CauseText cause, WaitRoot where) {
    if (hasDiedWithItsLead(cause.cause().reason(), where)) {
      return List.of(Advice.runAgain(points.apply(where.syncId()).nextRun()));
    }
    if (cause.cause().afterRestart() == AfterRestart.DEADLOCKS) {
      return List.of(repeatPhase(where.syncId()));
    }
    if (cause.cause().isDepartureOfGuests()) {
      return List.of(cause.advice());
    }
    Facts first = points.apply(where.syncId());
    if (cause.cause().reason() instanceof Left && hasOnlyGuestsLeft(first, where)) {
      // A repair would let the guests continue alone, and no list can lack every named member.
      return List.of(
          Advice.manual(
              Text.format(
                  "If the team has finished, stop its guests. Otherwise, restart %s.",
                  cause.agents())));
    }
    List<Advice> wrongList = TeamChange.atPhase(first, cause);
    if (!wrongList.isEmpty()) {
      // An abort would end the healthy members, and an excuse would make the wrong list the team.
      return wrongList;
    }
    List<Advice> remedies = new ArrayList<>(teamChanges(cause, where));
    if (remedies.isEmpty() && !cause.advice().text().isEmpty()) {
      remedies.add(cause.advice());
    }
    if (remedies.isEmpty() && first.deserted()) {
      String words = "Nobody is waiting at %s any more, because %s died after arriving.";
      remedies.add(
          Advice.manual(Text.format(words, where.syncId(), Text.agents(first.status().arrived()))));
    }
    for (Advice next : commands(cause, where)) {
      if (!next.hasCommand()
          || remedies.stream().noneMatch(earlier -> earlier.action().equals(next.action()))) {
        remedies.add(next);
      }
    }
    remedies.addAll(forEndedAgents(cause, where));
    remedies.addAll(cause.alternatives());
    return remedies;
  }

  /**
   * Recognizes a job that was killed as a whole. Its workers may have been threads, which cannot be
   * restarted one by one, and continuing without them would leave the next run short of results.
   */
  private boolean hasDiedWithItsLead(Reason reason, WaitRoot where) {
    boolean killed =
        reason instanceof DiedWaiting
            || (reason instanceof Died died
                && died.error().isEmpty()
                && died.leftRunning().isEmpty());
    return killed && facts(where).stream().allMatch(Remedies::hasOnlyDeadLeads);
  }

  private static boolean hasOnlyGuestsLeft(Facts phase, WaitRoot where) {
    return phase.status().arrived().stream().anyMatch(phase::isGuest)
        && where.agents().containsAll(phase.named());
  }

  private static boolean hasOnlyDeadLeads(Facts point) {
    return point.scope().isJob()
        && point.gather().isPresent()
        && point.haveDiedWaiting(point.status().arrived());
  }

  /** Fixing the root does not bring back the agents that have ended because of it. */
  private List<Advice> forEndedAgents(CauseText cause, WaitRoot where) {
    Facts point = points.apply(where.syncId());
    Set<String> ended = new TreeSet<>(cause.cause().heldUp());
    ended.removeIf(agent -> !point.hasEnded(agent));
    if (ended.isEmpty()) {
      return List.of();
    }
    List<Advice> steps = new ArrayList<>();
    List<String> alone = ended.stream().filter(it -> !point.isExecutedTogether(it)).toList();
    if (!alone.isEmpty()) {
      steps.add(
          Advice.manual(
              Text.format(
                  "Also restart %s, which ended after a failed wait.",
                  Text.agents(NameOrder.sorted(alone)))));
    }
    if (alone.size() < ended.size()) {
      steps.add(
          Advice.manual(
              "A failed wait has ended a call of Agents.executeAll, so run that program again."));
    }
    if (!point.overdue()) {
      steps.addAll(
          without(
              new WaitRoot(where.kind(), ended, where.blocked(), where.syncIds(), where.syncId())));
    }
    return steps;
  }

  /** Returns the advice with its command, if an open generation would keep it from working. */
  private List<Advice> teamChanges(CauseText cause, WaitRoot where) {
    Reason reason = cause.cause().reason();
    List<Advice> found = new ArrayList<>();
    for (Facts point : facts(where)) {
      SyncStatus status = point.status();
      List<String> missing = missing(status, where);
      // An overdue generation is ended by the next call.
      // The workers of a gather cannot be changed, and an abort would spend its ID.
      if (missing.isEmpty() || point.overdue() || point.gather().isPresent()) {
        continue;
      }
      TeamChange change =
          new TeamChange(
              status.syncId(), status.generation(), point.scope(), point.past().usage().declared());
      Advice remedy;
      if (reason instanceof Refusal refusal && hasRefused(point, missing)) {
        boolean isFirstWait = !cause.concernsWholeTeam() && cause.cause().firstPoint().isEmpty();
        remedy = change.afterRefusal(cause, refusal, isFirstWait);
      } else if (reason instanceof SpellingOfWaiter && !point.quorum()) {
        String words = "%s To let the open generation complete, excuse the name %s:";
        remedy =
            new Advice(
                Text.format(words, cause.advice().text(), Text.agent(missing.get(0))),
                new Action.Excuse(target(point), missing.get(0)));
      } else if (reason instanceof MisspeltAgent || reason instanceof SpellingOfWaiter) {
        remedy = change.afterTypo(cause, point);
      } else {
        continue;
      }
      found.add(found.isEmpty() ? remedy : new Advice(andAt(status), remedy.action()));
    }
    return firstOf(found);
  }

  private static boolean hasRefused(Facts point, List<String> agents) {
    return point.mismatches().stream().anyMatch(refusal -> agents.contains(refusal.agent()));
  }

  private List<Advice> commands(CauseText cause, WaitRoot where) {
    return switch (cause.cause().reason().traits().repairs()) {
      case NONE -> List.of();
      case DOCTOR ->
          List.of(
              new Advice(
                  "Find out which other program is writing to the store:", new Action.Doctor()));
      case CONTINUE_WITHOUT -> unlessOverdue(cause, where, () -> continueWithout(cause, where));
      case MORE_TIME ->
          unlessOverdue(
              cause, where, () -> isProgressing(cause) ? extendOrContinue(where) : without(where));
      case ONLY_MORE_TIME -> unlessOverdue(cause, where, () -> extensions(where));
      case BREAK_DEADLOCK -> unlessOverdue(cause, where, () -> exits(cause, where, facts(where)));
      case PASS_ALONE ->
          unlessOverdue(
              cause,
              where,
              () ->
                  exits(
                      cause,
                      where,
                      List.of(points.apply(((OutOfStep) cause.cause().reason()).syncId()))));
      case REPEAT_PHASE -> List.of(repeatPhase(((RepeatedPhase) cause.cause().reason()).phase()));
      case PASS_ON_FAILURE -> {
        MissedFailure missed = (MissedFailure) cause.cause().reason();
        yield overdue(missed.syncId())
            ? List.of()
            : List.of(passOnFailure("To", missed.reporter(), missed.syncId()));
      }
      case ABORT_ONE_SPELLING -> unlessOverdue(cause, where, () -> abortOneSpelling(cause, where));
    };
  }

  /** An agent that is still running after it has reported a failure may be about to retry. */
  private List<Advice> continueWithout(CauseText cause, WaitRoot where) {
    if (cause.cause().reason() instanceof ArrivedFailed failed) {
      String syncId = failed.sign().point().orElse("");
      if (where.syncIds().contains(syncId)
          && where.agents().stream().anyMatch(points.apply(syncId)::isAtWork)) {
        return List.of(passOnFailure("Or, to", where.agents().iterator().next(), syncId));
      }
    }
    return isOnlySlow(cause, where) ? extendOrContinue(where) : without(where);
  }

  private Advice passOnFailure(String to, String reporter, String syncId) {
    Facts point = points.apply(syncId);
    return new Advice(
        Text.format(
            "%s pass the failure on to %s, abort the wait at %s:",
            to, Text.agents(point.status().arrived()), syncId),
        new Action.Abort(target(point), Optional.of(reporter + " has failed")));
  }

  /** After the deadline, any repair but an extension would find the generation timed out. */
  private List<Advice> unlessOverdue(
      CauseText cause, WaitRoot where, Supplier<List<Advice>> repairs) {
    if (where.syncIds().stream().noneMatch(this::overdue)) {
      return repairs.get();
    }
    // More time would keep a wrong team in place.
    return cause.cause().is(Trait.WRONG_TEAM) ? List.of() : moreTime(cause, where);
  }

  private static List<Advice> exits(CauseText cause, WaitRoot where, List<Facts> at) {
    boolean proven =
        cause.cause().reason() instanceof Cycle it && it.proof() == Cycle.Proof.ALL_BLOCKED;
    return DeadlockExits.of(
        where.agents(), at, MOST_COMMANDS, proven ? "Let" : "If this is a deadlock, let");
  }

  private Advice repeatPhase(String phase) {
    String words =
        "If a restart has led to this, let every member do %s again: run this command, and then restart the whole team:";
    return new Advice(words.formatted(phase), new Action.Abort(target(points.apply(phase))));
  }

  private List<Advice> abortOneSpelling(CauseText cause, WaitRoot where) {
    Facts point = smallerSpelling((MisspeltSyncPoint) cause.cause().reason(), where);
    SyncStatus smallest = point.status();
    String words = "To release %s from %s, abort that generation:";
    Advice abort =
        new Advice(
            Text.format(words, Text.agents(smallest.arrived()), smallest.syncId()),
            new Action.Abort(target(point)));
    // If both IDs are meant, the agents at them are in an ordinary deadlock.
    List<Facts> cycle = where.kind() == WaitRoot.Kind.MISSING_AGENT ? List.of() : facts(where);
    return Stream.concat(Stream.of(abort), exits(cause, where, cycle).stream()).toList();
  }

  private List<Advice> extendOrContinue(WaitRoot where) {
    return Stream.concat(extensions(where).stream(), without(where).stream()).toList();
  }

  private List<Advice> extensions(WaitRoot where) {
    List<Facts> pressed = facts(where).stream().filter(Facts::nearDeadline).toList();
    List<Advice> remedies = new ArrayList<>();
    for (Facts point : pressed.isEmpty() ? List.of(points.apply(where.syncId())) : pressed) {
      if (!point.renewed() && !point.deserted()) {
        remedies.add(
            extend(remedies.isEmpty() ? "Extend the deadline:" : andAt(point.status()), point));
      }
    }
    return firstOf(remedies);
  }

  private List<Facts> facts(WaitRoot where) {
    return where.syncIds().stream().map(points).toList();
  }

  private static List<String> missing(SyncStatus point, WaitRoot where) {
    return point.missing().stream().filter(where.agents()::contains).toList();
  }

  private static String andAt(SyncStatus point) {
    return "Do the same at %s:".formatted(point.syncId());
  }

  private boolean overdue(String syncId) {
    return points.apply(syncId).overdue();
  }

  /** A team keeps waiting after a timeout, so more time can still help. */
  private boolean isOnlySlow(CauseText cause, WaitRoot where) {
    return cause.cause().reason() instanceof Busy
        && isProgressing(cause)
        && points.apply(where.syncId()).late();
  }

  private static boolean isProgressing(CauseText cause) {
    return cause.cause().reason().work().activity().isProgress();
  }

  private List<Advice> moreTime(CauseText cause, WaitRoot where) {
    String first =
        isProgressing(cause)
            ? "The deadline of %s has passed. Extend it:"
            : "The deadline of %s has passed. To keep the wait open while you fix the cause:";
    List<Advice> found = new ArrayList<>();
    for (String syncId : where.syncIds()) {
      if (overdue(syncId) && points.apply(syncId).renewed()) {
        String words =
            "The lead of %s has stopped renewing its deadline. Unless that lead is only suspended, run the job again with the same ID.";
        found.add(Advice.manual(words.formatted(syncId)));
      } else if (overdue(syncId) && !points.apply(syncId).deserted()) {
        String words = found.isEmpty() ? first : "Do the same at %s:";
        found.add(extend(words.formatted(syncId), points.apply(syncId)));
      }
    }
    return firstOf(found);
  }

  public static Advice cleanup(Scope scope) {
    return new Advice(
        scope.isJob()
            ? "To give up the job, and move it to the history:"
            : "To remove failed sync points from the list:",
        new Action.Cleanup(scope));
  }

  /** Suggests no cleanup, because only a person can decide to discard results (G-9). */
  public static Advice collect(SyncStatus gather, Scope scope) {
    return new Advice(
        "No lead has collected the results of %s, so a cleanup keeps them unless it is given --uncollected-older-than. To read them:"
            .formatted(gather.syncId()),
        new Action.Collect(gather.syncId(), scope));
  }

  /** Returns a command for each blocked sync point that lets the other agents continue. */
  private List<Advice> without(WaitRoot where) {
    List<Advice> found = new ArrayList<>();
    for (Facts facts : facts(where).stream().sorted(GATHERS_LAST).toList()) {
      Set<String> dead = deadWaiters(facts);
      if (!dead.isEmpty() && dead.containsAll(facts.status().arrived())) {
        // No agent is left to continue.
        continue;
      }
      String syncId = facts.status().syncId();
      List<String> missing = missing(facts.status(), where);
      String extent = facts.gather().isPresent() ? "" : extent(missing, facts);
      String words =
          found.isEmpty()
              ? "Or continue without %s" + extent + "%3$s:"
              : "Do the same at %2$s%3$s:";
      if (where.agents().isEmpty() && facts.gather().isPresent()) {
        found.add(
            new Advice(
                "Or end the gather with the results that it has:",
                new Action.Force(target(facts))));
      } else if (missing.size() == 1 && !facts.quorum()) {
        Text rest =
            dead.isEmpty()
                ? facts.lacking(missing)
                : Text.of(", once ", Text.agents(dead), dead.size() == 1 ? " is" : " are", " back");
        found.add(
            new Advice(
                Text.format(words, Text.agent(missing.get(0)), syncId, rest),
                new Action.Excuse(target(facts), missing.get(0))));
      } else if (!missing.isEmpty()
          && (facts.quorum()
              || missing.size() == facts.status().missing().size() + facts.unnamed())) {
        // Forcing also leaves out the dead and, with a quorum, all other missing agents.
        Set<String> skipped = new TreeSet<>(facts.status().missing());
        skipped.addAll(dead);
        Text who =
            missing.size() > 1 && missing.size() == skipped.size()
                ? Text.of("them")
                : Text.agents(skipped);
        found.add(
            new Advice(
                Text.format(words, who, syncId, facts.lacking(skipped)),
                new Action.Force(target(facts))));
      }
    }
    return firstOf(found);
  }

  /** Returns the agents whose arrivals an excuse or a force would withdraw first (SP-26). */
  private static Set<String> deadWaiters(Facts point) {
    return point.gather().isPresent() || point.isPhase() ? Set.of() : point.died();
  }

  private static String extent(List<String> missing, Facts at) {
    if (missing.isEmpty() || !missing.stream().allMatch(at::isGuest)) {
      return ", for this wait only";
    }
    return ", which drops %s from the team"
        .formatted(missing.size() == 1 ? "that guest" : "those guests");
  }

  /** Shortens a list with one command for each sync point, and says so. */
  private static List<Advice> firstOf(List<Advice> all) {
    if (all.size() <= MOST_COMMANDS) {
      return all;
    }
    List<Advice> first = new ArrayList<>(all.subList(0, MOST_COMMANDS));
    String words =
        "These are the first %d of %d sync points. After repairing them, run diagnose again.";
    first.add(Advice.manual(words.formatted(MOST_COMMANDS, all.size())));
    return first;
  }

  /** Adds half of the time so far, and at least as much as the sync point usually takes. */
  private static Advice extend(String words, Facts point) {
    Duration more =
        Collections.max(
            List.of(
                LEAST_EXTENSION,
                point.whole().dividedBy(2),
                point.past().usual().orElse(Duration.ZERO)));
    return new Advice(words, new Action.Extend(target(point), more));
  }

  /** Returns the sync point to abort: the spelling at which fewer agents are waiting. */
  private Facts smallerSpelling(MisspeltSyncPoint reason, WaitRoot where) {
    List<String> spellings = List.of(reason.one(), reason.other());
    return where.syncIds().stream()
        .filter(spellings::contains)
        .map(points)
        .min(
            GATHERS_LAST
                .thenComparingInt(point -> point.status().arrived().size())
                .thenComparing(point -> point.status().syncId(), Comparator.reverseOrder()))
        .orElseGet(() -> points.apply(where.syncId()));
  }

  public static Action.Target target(Facts point) {
    SyncStatus status = point.status();
    return new Action.Target(point.kind(), point.scope(), status.syncId(), status.generation());
  }
}
