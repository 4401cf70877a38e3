package io.agentsync.testkit;

import java.time.Duration;

/** Reads the system property {@code agentsync.torture}. */
final class TortureLength {

  private TortureLength() {}

  /**
   * Returns how often a test repeats something: the full count, unless a short run was asked for.
   */
  static int count(int small, int full) {
    return "short".equals(System.getProperty("agentsync.torture")) ? small : full;
  }

  /** Returns how long a stress test should run, given the length of its short form. */
  static Duration or(Duration shortForm) {
    String said = System.getProperty("agentsync.torture", "short");
    return switch (said) {
      case "short" -> shortForm;
      case "full" -> Duration.ofMinutes(10);
      default -> Duration.parse(said);
    };
  }
}
