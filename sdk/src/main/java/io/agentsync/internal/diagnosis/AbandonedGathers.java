package io.agentsync.internal.diagnosis;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Remark;
import io.agentsync.model.report.WaitDiagnosis;
import java.util.List;
import java.util.Set;

/**
 * Takes the alarm out of the diagnosis of gathers whose leads have left on purpose (G-14). The
 * explanation stays, because a user who has interrupted a lead often wants to know what held it up.
 */
public final class AbandonedGathers {

  /** Damage concerns the store, whether or not anyone needs the gather. */
  private static final Set<String> ABOUT_THE_STORE =
      Set.of("damaged-records", "unreadable-registry");

  private static final String NO_REPAIR = "The lead has left too, so nothing needs repair.";

  private AbandonedGathers() {}

  /**
   * Returns the causes, of which those that affect only abandoned gathers are not urgent.
   *
   * @param inProgram the gathers whose leads ran under {@code resume} or {@code fanout}
   */
  public static List<Explanation> withoutAlarms(
      List<Explanation> causes, Set<String> abandoned, Set<String> inProgram) {
    return causes.stream()
        .map(
            it ->
                abandoned.containsAll(it.cause().syncIds())
                        && it.cause().kind() != CauseKind.DAMAGED
                    ? withoutAlarm(it, inProgram)
                    : it)
        .toList();
  }

  /** Does the same for the diagnosis of a wait that no longer matters to its job (JOB-9). */
  public static WaitDiagnosis withoutAlarms(WaitDiagnosis found, Set<String> inProgram) {
    return new WaitDiagnosis(
        found.point(),
        found.participants(),
        withoutAlarms(found.explanations(), Set.of(found.status().syncId()), inProgram),
        found.remarks().stream().map(AbandonedGathers::withoutAlarm).toList(),
        found.unexplained().stream().map(AbandonedGathers::withoutAlarm).toList(),
        found.problems(),
        found.missed(),
        found.errorDetails());
  }

  static boolean isAboutTheStore(Remark it) {
    return ABOUT_THE_STORE.contains(it.code());
  }

  static Remark withoutAlarm(Remark it) {
    return isAboutTheStore(it)
        ? it
        : new Remark(
            it.code(), Severity.INFO, it.message(), it.evidence(), it.remedy(), it.agents());
  }

  private static Explanation withoutAlarm(Explanation found, Set<String> inProgram) {
    Cause it = found.cause();
    Cause calm =
        new Cause(
            it.kind(),
            Severity.INFO,
            it.run(),
            it.agents(),
            it.blocked(),
            it.syncIds(),
            it.syncId(),
            it.since(),
            it.over(),
            it.message(),
            it.evidence(),
            it.waits(),
            it.remedies());
    // A fan-out stops its workers when its lead leaves, which is no fault of theirs.
    if (found.scope().isJob() && it.kind() == CauseKind.LEFT) {
      Advice again =
          Advice.runAgain(Action.nextRun(found.scope(), inProgram.containsAll(it.syncIds())))
              .after(NO_REPAIR);
      return Explanation.of(calm, found.words(), found.scope(), List.of(again), found.key())
          .with(found.sleeps());
    }
    return new Explanation(
            calm,
            found.words(),
            found.scope(),
            found.advice(),
            found.key(),
            found.secondary(),
            found.gist())
        .with(found.sleeps());
  }
}
