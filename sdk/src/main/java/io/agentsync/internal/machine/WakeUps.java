package io.agentsync.internal.machine;

/**
 * What the platform offers for waking a process that is waiting for a file to change.
 *
 * @param maxSocketPathBytes the longest path that the JDK accepts for a Unix domain socket, which
 *     is two bytes less than the system's {@code sun_path}
 * @param watchesFiles whether the JDK reports an append promptly. On macOS it polls every few
 *     seconds, and Windows reports appends to an open file late.
 */
public record WakeUps(int maxSocketPathBytes, boolean watchesFiles) {

  /** Returns what this platform offers. */
  public static WakeUps ofPlatform() {
    return switch (OperatingSystem.CURRENT) {
      case LINUX -> new WakeUps(106, true);
      case WINDOWS -> new WakeUps(106, false);
      case MACOS, OTHER -> new WakeUps(102, false);
    };
  }
}
