package io.agentsync.testkit;

import java.time.Duration;

/** Reads the system property {@code agentsync.torture}. */
final class TortureLength {

  private TortureLength() {}

  /** Returns how often a test repeats something: the small count unless the size is full. */
  static int count(int small, int full) {
    return "full".equals(System.getProperty("agentsync.torture")) ? full : small;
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
