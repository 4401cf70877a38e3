package io.agentsync.internal.machine;

import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Domain;
import java.util.List;
import java.util.Optional;

/** What {@link ProcessTable} needs to know from the operating system. */
interface ProcessSource {

  static ProcessSource ofPlatform() {
    return OperatingSystem.CURRENT == OperatingSystem.LINUX
        ? new LinuxProcesses()
        : new PortableProcesses(OperatingSystem.CURRENT);
  }

  /** The space in which process IDs and start times can be compared. */
  record Space(Domain domain, String pidNamespace) {
    String text() {
      return String.join(" ", domain.boot(), domain.timeNamespace().orElse("-"), pidNamespace, "");
    }
  }

  /** Returns the space of this process; empty if others could not recognize its processes. */
  Optional<Space> space();

  /** Returns when a process started, in this source's own unit; 0 if that cannot be read. */
  long started(long pid);

  /** Returns RUNNING, UNKNOWN, or GONE if there is proof, for a process of this space. */
  ProcessLife life(long pid, long started);

  /** Returns whether a process is known to be suspended. */
  boolean isStopped(long pid);

  /** Returns the command and the arguments of a process; none if they cannot be read. */
  List<String> arguments(long pid);

  /** Returns the variables of a process as {@code NAME=VALUE}; none if they cannot be read. */
  List<String> environment(long pid);
}
