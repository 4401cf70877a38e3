package io.agentsync.internal.machine;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Observes the processes of this machine: what they use, and what they are waiting for. A probe
 * reports only what the platform provides, and leaves out a process that ends while it is read. It
 * is not thread-safe.
 */
public interface ProcessProbe {

  /** Returns a probe that reads {@code /proc} on Linux, or else asks {@code ps} and the JDK. */
  static ProcessProbe ofPlatform() {
    return OperatingSystem.CURRENT == OperatingSystem.LINUX && LinuxProbe.HAS_PROC
        ? new LinuxProbe(ProcFiles.SYSTEM, System.getProperty("os.arch", ""))
        : new PortableProbe();
  }

  /** Tries out what this probe can observe here, and says it for people. */
  String provides();

  /** Begins a new reading. Until then, a probe may answer from what it has already read. */
  default void refresh() {}

  /** Returns false if this reading shows which processes exist, but not what they have used. */
  default boolean measuresCpu() {
    return true;
  }

  /** Returns what a process has used so far; empty if it has ended. */
  Optional<ProcessUsage> usage(long pid);

  /** Returns the IDs of the children of a process. */
  List<Long> children(ProcessUsage process);

  /** Returns what a process is waiting for; empty if it is running or waiting for a child. */
  Optional<Blocking> blocking(ProcessUsage process);

  /**
   * Returns whether a process has its standard input from this process, and not from the command
   * that started it. Returns true if that cannot be determined.
   */
  default boolean hasInputFromHere(ProcessUsage process) {
    return true;
  }

  /** Returns which of the given {@link Blocking#pipe pipes} a process has open for writing. */
  Set<String> writesTo(ProcessUsage process, Set<String> pipes);

  /**
   * Returns the processes that have all the given variables, including those whose parent has
   * ended.
   *
   * @param variables each as {@code NAME=VALUE}
   * @param started the earliest {@link ProcessUsage#started} to consider
   */
  List<ProcessUsage> inheritors(Set<String> variables, long started);
}
