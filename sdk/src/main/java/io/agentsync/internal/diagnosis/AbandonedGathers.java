package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.rules.LastStall;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.QuietCommand;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Takes the alarm out of the diagnosis of gathers whose leads have left on purpose (G-14). The
 * explanation stays, because a user who has interrupted a lead often wants to know what held it up.
 */
public final class AbandonedGathers {

  /** Damage concerns the store, whether or not anyone needs the gather. */
  private static final Set<String> ABOUT_THE_STORE =
      Set.of("damaged-records", "unreadable-registry");

  private static final String NO_REPAIR = "The lead has left too, so nothing needs repair.";
  private static final String MAY_BE_STUCK =
      "The lead has left too, but %s may have been stuck. If so, fix that first.";

  private AbandonedGathers() {}

  /**
   * Returns the causes, of which those that affect only abandoned gathers are not urgent.
   *
   * @param inProgram the gathers whose leads ran under {@code resume} or {@code fanout}
   */
  public static List<Explanation> withoutAlarms(
      List<Explanation> causes,
      Set<String> abandoned,
      Set<String> inProgram,
      Facts.Registry registry) {
    return causes.stream()
        .map(it ->
            abandoned.containsAll(it.syncIds()) && it.kind() != CauseKind.DAMAGED
                ? withoutAlarm(it, inProgram, registry)
                : it)
        .toList();
  }

  /** Does the same for the diagnosis of a wait that no longer matters to its job (JOB-9). */
  public static WaitDiagnosis withoutAlarms(
      WaitDiagnosis found, Set<String> inProgram, Facts.Registry registry) {
    return new WaitDiagnosis(
        found.point(),
        found.participants(),
        withoutAlarms(found.explanations(), Set.of(found.status().syncId()), inProgram, registry),
        found.remarks().stream().map(AbandonedGathers::withoutAlarm).toList(),
        found.unexplained().stream().map(AbandonedGathers::withoutAlarm).toList(),
        found.problems(),
        found.missed(),
        found.errorDetails());
  }

  /** Returns whether a diagnosis has anything that {@code withoutAlarms} could take out. */
  public static boolean hasAlarms(WaitDiagnosis found) {
    return found.explanations().stream().anyMatch(Explanation::urgent)
        || found.remarks().stream().anyMatch(HealthProblem::counts);
  }

  static boolean isAboutTheStore(HealthProblem it) {
    return ABOUT_THE_STORE.contains(it.code());
  }

  static HealthProblem withoutAlarm(HealthProblem it) {
    return isAboutTheStore(it) ? it : it.toBuilder().severity(Severity.INFO).build();
  }

  private static Explanation withoutAlarm(
      Explanation found, Set<String> inProgram, Facts.Registry registry) {
    // A fan-out stops its workers when its lead leaves, which is no fault of theirs.
    if (found.scope().isJob() && found.kind() == CauseKind.LEFT) {
      return ofStoppedWorkers(found, inProgram, registry);
    }
    return found.toBuilder().harmless().build();
  }

  /** Names the commands that were quiet. The evidence already says where a Java worker was. */
  private static Explanation ofStoppedWorkers(
      Explanation found, Set<String> inProgram, Facts.Registry registry) {
    List<QuietCommand> quiet = new ArrayList<>();
    Set<String> stalled = new TreeSet<>();
    for (String worker : found.agents()) {
      Optional<QuietCommand> command = quietCommand(worker, found.syncId(), registry);
      command.ifPresent(quiet::add);
      if (command.isPresent()
          || registry.sampleAtEnd(worker).flatMap(LastStall::ofStoppedAgent).isPresent()) {
        stalled.add(worker);
      }
    }
    Text evidence =
        quiet.isEmpty()
            ? found.evidence()
            : Text.join("; ", QuietCommand.describe(quiet, Text::agent));
    Advice again =
        Advice.runAgain(Action.nextRun(found.scope(), inProgram.containsAll(found.syncIds())))
            .after(stalled.isEmpty() ? NO_REPAIR : Text.format(MAY_BE_STUCK, Text.agents(stalled)));
    return found.toBuilder()
        .harmless()
        .evidence(evidence)
        .advice(List.of(again))
        .secondary(false)
        .gist("")
        .build();
  }

  private static Optional<QuietCommand> quietCommand(
      String worker, String gatherId, Facts.Registry registry) {
    Start start = registry.lastStart(worker).orElse(null);
    Sampled last = registry.sampleAtEnd(worker).orElse(null);
    if (start == null || last == null || !LastStall.isStop(start, gatherId)) {
      return Optional.empty();
    }
    return start.leftAt().flatMap(left -> LastStall.quietCommand(worker, last.sample(), left));
  }
}
