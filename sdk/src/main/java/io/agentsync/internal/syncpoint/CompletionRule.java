package io.agentsync.internal.syncpoint;

/**
 * Decides when a generation is complete and when it can no longer complete (SP-8). A rule requires
 * either all agents or a quorum. {@link Barrier} consults it after each arrival, withdrawal and
 * excuse.
 */
public sealed interface CompletionRule {

  CompletionRule ALL = new All();

  static CompletionRule quorum(int least) {
    return new Quorum(least);
  }

  /** Returns its name in records. */
  String label();

  Verdict judge(Tally tally);

  /** Returns how many of the awaited agents an open generation can complete without. */
  int spare(Tally tally);

  /** What a rule says about a generation. */
  enum Verdict {
    OPEN,
    COMPLETE,
    HOPELESS
  }

  /**
   * The numbers of agents that a rule considers.
   *
   * @param ok arrived with status OK
   * @param failed arrived with status FAILED
   * @param arrived arrived with any status
   * @param awaited neither arrived nor excused
   */
  record Tally(int ok, int failed, int arrived, int awaited) {}

  /** Requires every agent that is not excused, and fails as soon as one of them has failed. */
  record All() implements CompletionRule {
    @Override
    public String label() {
      return "all";
    }

    @Override
    public Verdict judge(Tally tally) {
      if (tally.failed() > 0) {
        return Verdict.HOPELESS;
      }
      return tally.awaited() == 0 && tally.arrived() > 0 ? Verdict.COMPLETE : Verdict.OPEN;
    }

    @Override
    public int spare(Tally tally) {
      return 0;
    }

    // By hand: Java links the equals of a record when it is first called, which takes milliseconds.
    @Override
    public boolean equals(Object other) {
      return other instanceof All;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /**
   * Requires a number of agents with status OK. Excuses never lower that number.
   *
   * @param least that number
   */
  record Quorum(int least) implements CompletionRule {
    @Override
    public String label() {
      return "quorum";
    }

    @Override
    public Verdict judge(Tally tally) {
      if (tally.ok() >= least) {
        return Verdict.COMPLETE;
      }
      return tally.ok() + tally.awaited() < least ? Verdict.HOPELESS : Verdict.OPEN;
    }

    @Override
    public int spare(Tally tally) {
      return tally.ok() + tally.awaited() - least;
    }
  }
}
