package io.agentsync.cli.origin;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.origin.PathIds;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.Effect;
import java.nio.file.Path;
import java.util.List;

/**
 * Notes the writes of a stage, by which any stage of its job can later tell whose change it was.
 * This class is thread-safe.
 */
public final class WorkNotes {

  /** The run of {@code resume} that this process belongs to, or 0. */
  final long run;

  final PathIds ids;

  public WorkNotes(Invocation call) {
    this.run = ResumeRun.of(call).map(ResumeRun::id).orElse(0L);
    this.ids = new PathIds(call.directory());
  }

  /** Returns the work of having saved results in a directory, from a time until now. */
  public CommandWork ofSaving(Path results, long from) {
    return new CommandWork(
        run,
        from,
        System.currentTimeMillis(),
        List.of(ids.write(results, Effect.REWRITTEN, Versions.DIRECTORY)));
  }

  /**
   * Records work that no result carries, unless the store is failing. Without the record, a later
   * run asks the user about the changes.
   *
   * @return whether it was recorded
   */
  public static boolean record(StoreAdmin admin, String stage, String agent, CommandWork work) {
    try {
      Courier courier = admin.gathers().courier(stage, agent, any -> {});
      courier.stop();
      courier.recordOrigin(Origin.of(work));
      return true;
    } catch (AgentSyncException e) {
      return false;
    }
  }
}
