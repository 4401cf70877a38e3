package io.agentsync.testing;

import java.util.List;

/**
 * Chooses the kind of thread for a played agent. The expected answers are the same for both kinds,
 * so the seed makes about half of the threads virtual. {@code -Dagentsync.threads=virtual} or
 * {@code platform} chooses one kind for all.
 */
public final class AgentThreads {

  private static final String KIND = System.getProperty("agentsync.threads", "mixed");

  private AgentThreads() {}

  /** Returns a builder, of the same kind for equal keys. */
  public static Thread.Builder of(Object key) {
    boolean virtual =
        switch (KIND) {
          case "virtual" -> true;
          case "platform" -> false;
          case "mixed" -> (key.hashCode() + TestSize.SEED) % 2 == 0;
          default -> throw new IllegalArgumentException("agentsync.threads=" + KIND);
        };
    return virtual ? Thread.ofVirtual() : Thread.ofPlatform();
  }

  /** Returns the options with which another JVM makes the same choices. */
  public static List<String> options() {
    return List.of("-Dagentsync.threads=" + KIND, "-Dagentsync.seed=" + TestSize.SEED);
  }
}
