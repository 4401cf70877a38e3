package io.agentsync.internal.diagnosis;

import static io.agentsync.internal.diagnosis.Phrases.some;
import static io.agentsync.internal.diagnosis.Phrases.time;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.model.CauseKind;
import io.agentsync.model.NearNames;
import io.agentsync.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Puts a cause into words. Each {@link CauseKind} has a method in the text class for its topic, and
 * this class supplies the grammar. The text consists of the {@link #message} (what is wrong), the
 * {@link #evidence} (how that is known) and the {@link #advice} (what to do next).
 *
 * <p>The message and the evidence are lowercase clauses without a period, because callers combine
 * them with other text. The advice is a full sentence. A cause may name several agents, so verbs
 * and pronouns have to agree with their number, but its facts describe only the first agent. Any
 * fact may be missing, because other programs can write causes too.
 *
 * @param run the run of the waiting agents
 * @param now the current time, or the end of the wait if it is over, so that the text for a failed
 *     wait never changes
 * @param over whether the wait has ended
 * @param spent whether that wait was a gather, which cannot be retried (G-7)
 */
record CauseText(
    CauseFacts cause,
    Severity severity,
    Optional<String> run,
    Instant now,
    boolean over,
    boolean spent) {

  CauseText(CauseFacts cause, Severity severity, Optional<String> run, Instant now, boolean over) {
    this(cause, severity, run, now, over, false);
  }

  /** The three parts of the text for one kind. The advice has no final period yet. */
  record Wording(String message, String evidence, String advice) {}

  private Wording wording() {
    Wording usual = has(Fact.GATHER) ? GatherText.adapted(this, wordingOfKind()) : wordingOfKind();
    return has(Fact.POOL) && !has(Fact.LATE) ? ThreadPoolText.queued(this, usual) : usual;
  }

  private Wording wordingOfKind() {
    return switch (cause.kind()) {
      case DIED -> EndedAgentText.died(this);
      case FAILED -> EndedAgentText.failed(this);
      case DIED_WAITING -> EndedAgentText.diedWaiting(this);
      case LEFT -> EndedAgentText.left(this);
      case DIFFERENT_SETS -> EarlierWaitText.differentSets(this);
      case GONE_ON -> has(Fact.LATE) ? LatecomerText.of(this) : EarlierWaitText.goneOn(this);
      case RUN_USED_AGAIN -> EarlierWaitText.runUsedAgain(this);
      case NEVER_STARTED -> UnknownAgentText.neverStarted(this);
      case MISSPELT_AGENT -> UnknownAgentText.misspeltAgent(this);
      case MISSPELT_SYNC_POINT -> UnknownAgentText.misspeltSyncPoint(this);
      case OTHER_RUN -> UnknownAgentText.otherRun(this);
      case DUPLICATE_AGENT -> UnknownAgentText.duplicateAgent(this);
      case WAITS_FOR_ITSELF -> UnknownAgentText.waitsForItself(this);
      case NEEDS_PERSON -> RunningAgentText.needsPerson(this);
      case STOPPED ->
          has(Fact.PAUSED) ? PausedProcess.wording(this) : RunningAgentText.stopped(this);
      case SILENT -> RunningAgentText.silent(this);
      case BUSY -> RunningAgentText.busy(this);
      case DEADLINE_NEAR -> RunningAgentText.deadlineNear(this);
      case DEADLINE_PASSED ->
          has(Fact.OUTAGE) ? InterruptedStore.wording(this) : RunningAgentText.deadlinePassed(this);
      case FAILS_REPEATEDLY -> RunningAgentText.failsRepeatedly(this);
      case TIMEOUT_TOO_SHORT -> RunningAgentText.timeoutTooShort(this);
      case DEADLOCK -> SyncPointText.deadlock(this);
      case ABORTED -> SyncPointText.aborted(this);
      case DAMAGED -> SyncPointText.damaged(this);
    };
  }

  /** Returns what is wrong. It must not vary with time, as callers use it to detect repeats. */
  String message() {
    return wording().message();
  }

  /** Returns the facts that support the message. */
  String evidence() {
    return wording().evidence() + say("; also missing: %s", Fact.OTHERS);
  }

  /** Returns the next step, or an empty string if only a command can help. */
  String advice() {
    String step = wording().advice();
    if (spent && severity == Severity.ERROR) {
      return (step.isEmpty() ? "" : step + ". ") + GatherText.SPENT;
    }
    return step.isEmpty()
        ? ""
        : step + (over && severity == Severity.ERROR ? ", then retry." : ".");
  }

  /** Returns the first sentence of the advice for a refused agent. */
  String sameSetting() {
    return "Give every agent the same %s.".formatted(disputedSetting());
  }

  /** Returns what a refused agent and the others disagree on. */
  String disputedSetting() {
    if (sameTeam()) {
      return "quorum";
    }
    // Naming only part of the team is allowed, so the quorum must have differed as well.
    return names(Fact.TEAM).containsAll(names(Fact.NAMES)) ? "team and quorum" : "team";
  }

  /** Returns whether the refused agent belongs to the team, or true if that is unknown. */
  boolean refusedAgentIsRequired() {
    return names(Fact.TEAM).contains(first()) || fact(Fact.TEAM).endsWith("...");
  }

  /** Returns the member of the team whose name is close to the name of the refused agent. */
  Optional<String> similarTeamMember() {
    return NearNames.of(first(), names(Fact.TEAM)).stream()
        .filter(member -> !names(Fact.NAMES).contains(member))
        .findFirst();
  }

  List<String> names(Fact fact) {
    return List.of(fact(fact).split(", ", -1));
  }

  /** Returns one sentence for each wait that the cause leads to. */
  List<String> waits() {
    List<String> sentences = new ArrayList<>();
    for (Wait wait : cause.waits()) {
      sentences.add(
          "%s %s at %s%s for %s"
              .formatted(
                  some(wait.arrived()),
                  over ? "waited" : wait.arrived().size() == 1 ? "is waiting" : "are waiting",
                  wait.syncId(),
                  WaitInOtherRun.place(this, sentences.size()),
                  wait.missing().isEmpty() ? "more workers" : some(wait.missing())));
    }
    return sentences;
  }

  /** Returns what the missing agents have to do: arrive or, in a gather, deliver. */
  String arrive() {
    return has(Fact.GATHER) ? "deliver" : "arrive";
  }

  String arrived() {
    return has(Fact.GATHER) ? "delivered" : "arrived";
  }

  String arriving() {
    return has(Fact.GATHER) ? "delivering" : "arriving";
  }

  boolean sameTeam() {
    return cause.get(Fact.NAMES).equals(cause.get(Fact.TEAM)) && !fact(Fact.TEAM).endsWith("...");
  }

  String agents() {
    return some(cause.agents(), number(Fact.MORE));
  }

  String agentsHave() {
    return agents() + agree(" has", " have");
  }

  String agentsWere() {
    return agents() + agree(" was", " were");
  }

  String agentsAre() {
    return agents() + " " + be();
  }

  String them() {
    return agree("it", "them");
  }

  /** Returns the agents, with the process if there is only one agent. */
  String located() {
    return agents() + agree(say(" (%s)", Fact.PROCESS), "");
  }

  /** Returns a phrase such as {@code the b process (pid 42 on host)}. */
  String process() {
    return (cause.agents().isEmpty() ? "the" : "the " + first())
        + " process"
        + say(" (%s)", Fact.PROCESS);
  }

  String lastAction() {
    return say("; last action: %s", Fact.ACTION);
  }

  boolean one() {
    return cause.agents().size() + number(Fact.MORE) == 1;
  }

  /** Picks the form that agrees with the number of agents. */
  String agree(String singular, String plural) {
    return one() ? singular : plural;
  }

  /** Returns the form of "to be" that agrees with the agents and the tense. */
  String be() {
    return over ? agree("was", "were") : agree("is", "are");
  }

  String isOrWas() {
    return over ? "was" : "is";
  }

  String first() {
    return cause.agents().stream().findFirst().orElse("an agent");
  }

  boolean has(Fact fact) {
    return cause.get(fact).isPresent();
  }

  String fact(Fact fact) {
    return cause.get(fact).orElse("?");
  }

  /** Inserts a fact into a phrase, or returns an empty string if the fact is missing. */
  String say(String words, Fact fact) {
    return cause
        .get(fact)
        .filter(text -> !text.isEmpty())
        .map(text -> words.replace("%s", text))
        .orElse("");
  }

  /** Returns a phrase such as {@code " 5s ago"}, or an empty string if the time is unknown. */
  String when(Fact fact) {
    return when(fact, "this wait ended");
  }

  String when(Fact fact, String end) {
    return instant(fact)
        .filter(then -> !over || then.isBefore(now))
        .map(then -> " " + Phrases.since(then, now) + (over ? " before " + end : " ago"))
        .orElse("");
  }

  /** An agent that is running may have been seen just as the wait ended. */
  String lastSeen() {
    String seen = when(Fact.SINCE);
    return seen.isEmpty() && over ? " when this wait ended" : seen;
  }

  Optional<Instant> instant(Fact fact) {
    try {
      return cause.get(fact).map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  String length(Fact fact) {
    return time(Duration.ofMillis(number(fact)));
  }

  long number(Fact fact) {
    return cause
        .get(fact)
        .filter(text -> text.matches("\\d{1,15}"))
        .map(Long::parseLong)
        .orElse(0L);
  }
}
