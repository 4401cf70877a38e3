package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.CauseWords;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Words the arrivals that still count, although they may be left over from an earlier start of the
 * team (SP-26).
 *
 * @param dead whether their processes are known to have died
 */
public record OldArrivals(String syncId, long generation, Set<String> agents, boolean dead) {

  static final String IF_RESTARTED = "If you restarted the whole team, ";

  /** Returns the fact, as a lowercase clause. */
  public Text fact() {
    return Text.format(
        agents.size() == 1
            ? "%s arrived at %s#%d from a process that has %s, but its arrival still counts"
            : "%s arrived at %s#%d from processes that have %s, but each arrival still counts",
        Text.agents(agents),
        syncId,
        generation,
        dead ? "died" : "not answered in time");
  }

  /** Returns the advice while the generation is open. */
  public Advice repair(boolean redeclare) {
    String declare = redeclare ? TeamChange.DECLARE.formatted(syncId) + " and " : "";
    return new Advice(
        IF_RESTARTED
            + "abort %s#%d, and then %sstart all agents again:"
                .formatted(syncId, generation, declare),
        new Action.Abort(new Action.Target(WaitKind.BARRIER, Scope.NONE, syncId, generation)));
  }

  /** Returns the warning for an agent that has met these arrivals. */
  public Explanation warning(String caller, boolean open) {
    Advice advice =
        open
            ? repair(false)
            : Advice.manual(
                IF_RESTARTED
                    + "this wait has ended too early, with the old payloads, so stop all agents and start them again.");
    Text evidence = Text.format("%s started later", Text.agent(caller));
    CauseWords words = new CauseWords(fact(), evidence, List.of());
    return Explanation.of(
        words.toCause(
            dead ? CauseKind.DIED_WAITING : CauseKind.SILENT,
            Severity.WARNING,
            Optional.empty(),
            agents,
            Set.of(),
            Set.of(syncId),
            syncId,
            Optional.empty(),
            true),
        words,
        Scope.NONE,
        List.of(advice),
        toString());
  }

  /** Returns the guess for the cause of a timeout or a mismatch, if the processes are dead. */
  public Guess guess() {
    return new Guess(Guess.Kind.EARLIER_START, Collections.min(agents), agents.size() - 1L);
  }
}
