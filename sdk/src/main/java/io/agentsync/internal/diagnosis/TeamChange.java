package io.agentsync.internal.diagnosis;

import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.WaitKind;
import java.util.Optional;

/**
 * Builds the advice for agents that have to change their team or quorum. A generation keeps both
 * until it ends, and a declaration keeps them for later generations too (SP-2), so correcting the
 * agents is not enough.
 *
 * @param generation the generation that has the old team
 * @param declared whether a declaration binds the sync point
 */
record TeamChange(String syncId, long generation, Optional<String> run, boolean declared) {

  private static final String DECLARE = "declare %s again with createSyncPoint";

  /** Returns the advice for agents that the open generation has refused. */
  Advice afterRefusal(CauseText cause) {
    String setting = cause.disputedSetting();
    if (cause.refusedAgentIsRequired()) {
      return abort(
          "%s If generation %d of %s has the right %s, restart only %s. Otherwise,"
              .formatted(cause.sameSetting(), generation, syncId, setting, cause.agents()),
          setting);
    }
    String typo =
        cause
            .similarTeamMember()
            .map(
                member ->
                    " If %s is a typo for %s, correct it and retry."
                        .formatted(cause.agents(), member))
            .orElse("");
    return abort(
        "%s%s To add %s to the team,".formatted(cause.sameSetting(), typo, cause.agents()),
        setting);
  }

  /** Returns the advice for an open generation that is waiting for a name that no agent uses. */
  Advice afterTypo(CauseText cause) {
    return abort(
        "%s If %s %s,"
            .formatted(
                cause.advice(),
                cause.agents(),
                cause.cause().agents().size() == 1
                    ? "is right, restart the other agent under that name. If it is the typo"
                    : "are the typos"),
        "name");
  }

  /**
   * Returns the advice for an agent that was refused although no generation is open.
   *
   * @param completed whether the call was for a generation that had completed
   */
  Advice withoutOpenGeneration(CauseText cause, boolean completed) {
    String setting = cause.disputedSetting();
    String advice;
    if (completed && run.isPresent()) {
      advice =
          "%s Generation %d of %s has already completed in run %s, so use a new run to change the %s."
              .formatted(cause.sameSetting(), generation, syncId, run.get(), setting);
    } else if (declared) {
      advice =
          "%s To change the declared %s, %s."
              .formatted(cause.sameSetting(), setting, DECLARE.formatted(syncId));
    } else {
      advice = cause.advice();
    }
    return Advice.manual(advice);
  }

  private Advice abort(String condition, String setting) {
    return new Advice(
        "%s abort %s#%d, which still requires the old %s, and then %srestart all agents:"
            .formatted(
                condition,
                syncId,
                generation,
                setting,
                declared ? DECLARE.formatted(syncId) + " and " : ""),
        new Action.Abort(new Action.Target(WaitKind.BARRIER, run, syncId, generation)));
  }
}
