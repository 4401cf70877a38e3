package io.agentsync.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The size and the seed that the tier has chosen for this run of the tests. */
public final class TestSize {

  public static final boolean FULL = "full".equals(System.getProperty("agentsync.torture"));

  /** The build sets this, so the default is only for an IDE. */
  public static final long SEED = Long.getLong("agentsync.seed", 1);

  private TestSize() {}

  public static int of(int small, int full) {
    return FULL ? full : small;
  }

  /** Returns all cases at the full size, and otherwise a few that the seed chooses. */
  public static <T> List<T> sample(int small, List<T> all) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(SEED));
    return FULL ? all : shuffled.stream().limit(small).toList();
  }
}
