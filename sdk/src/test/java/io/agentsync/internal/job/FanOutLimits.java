package io.agentsync.internal.job;

/** The limits of a fan-out, for the tests of its public class. */
public final class FanOutLimits {

  public static final int MOST_THREADS = FanOutTeam.MOST_THREADS;
  public static final int PORTION = FanOutAgents.PORTION;

  private FanOutLimits() {}
}
