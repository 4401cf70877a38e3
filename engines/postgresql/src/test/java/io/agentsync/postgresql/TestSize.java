package io.agentsync.postgresql;

/** The size and the seed that the tier has chosen for this run of the tests. */
final class TestSize {

  static final boolean FULL = "full".equals(System.getProperty("agentsync.torture"));

  /** The build sets this, so the default is only for an IDE. */
  static final long SEED = Long.getLong("agentsync.seed", 1);

  private TestSize() {}

  static int of(int small, int full) {
    return FULL ? full : small;
  }
}
