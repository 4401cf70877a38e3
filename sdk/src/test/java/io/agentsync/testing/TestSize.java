package io.agentsync.testing;

/** The size and the seed that the tier has chosen for this run of the tests. */
public final class TestSize {

  public static final boolean FULL = "full".equals(System.getProperty("agentsync.torture"));

  /** The build sets this, so the default is only for an IDE. */
  public static final long SEED = Long.getLong("agentsync.seed", 1);

  private TestSize() {}

  public static int of(int small, int full) {
    return FULL ? full : small;
  }
}
