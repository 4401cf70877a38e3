package io.agentsync.internal.machine;

/**
 * The operating system that this process runs on. Only this package knows it. Other code asks the
 * small interfaces here for what it needs, and each of them chooses its implementation by {@link
 * #CURRENT}.
 */
enum OperatingSystem {
  LINUX,
  MACOS,
  WINDOWS,

  /** Any other system like Unix. It gets the portable code, as macOS does. */
  OTHER;

  /**
   * Set to {@code portable}, this variable makes Linux count as {@link #OTHER}, so that tests can
   * run the portable code. It is a variable because child processes have to inherit it.
   */
  static final String OVERRIDE = "AGENT_SYNC_TEST_PLATFORM";

  static final OperatingSystem CURRENT =
      "portable".equals(System.getenv(OVERRIDE)) && named() == LINUX ? OTHER : named();

  private static OperatingSystem named() {
    String name = System.getProperty("os.name", "");
    if (name.startsWith("Windows")) {
      return WINDOWS;
    }
    return name.equals("Linux") ? LINUX : name.startsWith("Mac") ? MACOS : OTHER;
  }
}
