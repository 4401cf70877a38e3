package io.agentsync.internal.machine;

/**
 * Chooses how Java starts processes. By default, it starts each through the program {@code
 * jspawnhelper}, and after an update of the system's Java, the new helper refuses the running JVM.
 */
public final class LaunchMechanism {

  /** From this version on, Java warns that vfork is deprecated. A fork costs more CPU time. */
  private static final int WITHOUT_VFORK = 25;

  private LaunchMechanism() {}

  /** Avoids the helper on Linux. Call this before the first process is started. */
  public static void surviveJavaUpdates() {
    if (OperatingSystem.CURRENT == OperatingSystem.LINUX) {
      String mechanism = Runtime.version().feature() < WITHOUT_VFORK ? "VFORK" : "FORK";
      System.getProperties().putIfAbsent("jdk.lang.Process.launchMechanism", mechanism);
    }
  }
}
