package io.agentsync;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * <b>Not for applications:</b> this class may change in any version. It gives the tool, the starter
 * and the test kit the package-private members of the API.
 *
 * @hidden
 */
@SuppressWarnings({"exports", "InvalidBlockTag"}) // Error Prone does not know the tag.
public final class InternalAccess {

  private InternalAccess() {}

  /** Returns the reports and repairs of a synchronizer, and the means to run agents in it. */
  public static StoreAdmin admin(AgentSynchronizer synchronizer) {
    return synchronizer.admin();
  }

  /** Makes a synchronizer the tool's, which arrives for scripts and keeps no large results. */
  public static void actAsTool(AgentSynchronizer synchronizer) {
    synchronizer.context.handle().actAsTool();
  }

  /** Gives a synchronizer's running workers the grace period, as at the JVM's exit (JOB-11). */
  public static void drainWorkers(AgentSynchronizer synchronizer) {
    synchronizer.context.handle().drain();
  }

  /** Returns a view of a synchronizer in a run, in a job or in neither. */
  public static AgentSynchronizer in(AgentSynchronizer synchronizer, Scope scope) {
    return synchronizer.in(scope);
  }

  /** Sets the directory in which the search for a Git repository's store starts. */
  public static SynchronizerBuilder workingDirectory(SynchronizerBuilder builder, Path directory) {
    return builder.workingDirectory(directory);
  }

  /** Like {@link Gathering#onResult}, with the results as they were written. */
  public static Gathering<?> onStoredResult(
      Gathering<?> gathering, BiConsumer<String, Optional<StoredPayload>> callback) {
    return gathering.onStoredResult(callback);
  }
}
