package io.agentsync.cli.testing;

import io.agentsync.internal.machine.ProcessTable;
import java.util.List;

/** Ends a process together with what it has started. */
public final class ProcessTree {

  private ProcessTree() {}

  /** Kills parents first, so that none records an end, and waits until all processes are gone. */
  public static void kill(Process process) throws Exception {
    List<ProcessHandle> commands = process.descendants().toList();
    // Unlike a handle, an identity counts as gone even if nobody reaps the process.
    List<String> identities =
        commands.stream().flatMap(it -> ProcessTable.identity(it.pid()).stream()).toList();
    process.toHandle().destroyForcibly();
    process.waitFor();
    commands.forEach(ProcessHandle::destroyForcibly);
    SituationMaker.until(
        "the commands have ended", () -> identities.stream().allMatch(ProcessTable::isGone));
  }
}
