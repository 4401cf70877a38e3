package io.agentsync.admin;

import io.agentsync.internal.inspect.OperatorRepairs;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Arguments;
import io.agentsync.model.Names;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.report.WaitStatus;
import java.util.List;
import java.util.function.Supplier;

/**
 * The results of {@link StoreAdmin} in the form that the tool presents: each cause has its actions,
 * and each gather its state. The methods of the same names in {@code StoreAdmin} describe the
 * arguments and exceptions. This class is thread-safe.
 */
public final class Reports {

  private final Space space;
  private final Supplier<List<Space>> spaces;
  private final StoreInspector inspector;
  private final OperatorRepairs repairs;

  Reports(
      Space space,
      Supplier<List<Space>> spaces,
      StoreInspector inspector,
      OperatorRepairs repairs) {
    this.space = space;
    this.spaces = spaces;
    this.inspector = inspector;
    this.repairs = repairs;
  }

  public Survey survey() {
    return inspector.survey(space.run(), spaces.get());
  }

  public Diagnoses diagnoseAll() {
    return inspector.diagnoseAll(spaces.get());
  }

  public WaitStatus status(String syncId) {
    return inspector.status(point(syncId));
  }

  public WaitDiagnosis diagnose(String syncId) {
    return inspector.diagnose(point(syncId));
  }

  public WaitDiagnosis diagnose(String syncId, long generation) {
    return inspector.diagnose(point(syncId), generation);
  }

  public Story story(String syncId) {
    return inspector.story(point(syncId));
  }

  public WaitRepair repair(String syncId, long generation, SyncRepair how) {
    return repairs.repair(point(syncId), generation, Arguments.require("how", how));
  }

  public WaitRepair previewRepair(String syncId, long generation, SyncRepair how) {
    return repairs.preview(point(syncId), generation, Arguments.require("how", how));
  }

  private JournalName point(String syncId) {
    return space.journal(Names.require("sync point ID", syncId));
  }
}
