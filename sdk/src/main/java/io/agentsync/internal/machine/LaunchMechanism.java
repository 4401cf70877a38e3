package io.agentsync.internal.machine;

/**
 * Chooses how Java starts processes. By default, it starts each through the program {@code
 * jspawnhelper}, and after an update of the system's Java, the new helper refuses the running JVM.
 */
public final class LaunchMechanism {

  /** From this version on, Java warns that vfork is deprecated. A fork costs more CPU time. */
  private static final int WITHOUT_VFORK = 25;

  private LaunchMechanism() {}

  /**
   * Avoids the helper on Linux. Call this before anything reads the environment, as {@link
   * OperatingSystem} does, because Java 25 makes its choice at that moment.
   */
  public static void surviveJavaUpdates() {
    if (System.getProperty("os.name", "").equals("Linux")) {
      String mechanism = Runtime.version().feature() < WITHOUT_VFORK ? "VFORK" : "FORK";
      System.getProperties().putIfAbsent("jdk.lang.Process.launchMechanism", mechanism);
    }
  }
}
