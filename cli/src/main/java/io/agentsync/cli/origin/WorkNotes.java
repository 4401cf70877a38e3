package io.agentsync.cli.origin;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.digest.Sha256;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.CommandWork.Write;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.Effect;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notes the writes of a stage, by which any stage of its job can later tell whose change it was.
 * This class is thread-safe.
 */
public final class WorkNotes {

  /** The digests by which the store knows a path. Either one is enough to recognize it. */
  record PathId(String absolute, String relative) {}

  private static final int DIGITS = 10;

  /** The run of {@code resume} that this process belongs to, or 0. */
  final long run;

  private final Path directory;
  private final Map<Path, PathId> ids = new ConcurrentHashMap<>();

  public WorkNotes(Invocation call) {
    this.run = ResumeRun.of(call).map(ResumeRun::id).orElse(0L);
    this.directory = real(call.directory());
  }

  PathId idOf(Path path) {
    return ids.computeIfAbsent(
        path,
        any -> {
          Path real = real(path);
          return new PathId(digest(real), digest(directory.relativize(real)));
        });
  }

  private static String digest(Path path) {
    return Sha256.inBrief(path.toString()).substring(0, DIGITS);
  }

  static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException gone) {
      return path.toAbsolutePath().normalize();
    }
  }

  Write write(Path path, Effect effect, String left) {
    PathId id = idOf(path);
    return new Write(id.absolute(), id.relative(), effect, left);
  }

  /** Returns the work of having saved results in a directory, from a time until now. */
  public CommandWork ofSaving(Path results, long from) {
    return new CommandWork(
        run,
        from,
        System.currentTimeMillis(),
        List.of(write(results, Effect.REWRITTEN, Versions.DIRECTORY)));
  }

  /**
   * Records work that no result carries, unless the store is failing. Without the record, a later
   * run asks the user about the changes.
   *
   * @return whether it was recorded
   */
  public static boolean record(StoreAdmin admin, String stage, String agent, CommandWork work) {
    try {
      Courier courier = admin.localAgents().courier(stage, agent, any -> {});
      courier.stop();
      courier.recordOrigin(Origin.of(work));
      return true;
    } catch (AgentSyncException e) {
      return false;
    }
  }
}
