package io.agentsync.model.report;

/**
 * One phase in one round (SP-23). Later positions are greater.
 *
 * @param round 1 for the first pass through the phases
 * @param index 0 for the first phase
 */
public record PhasePosition(long round, int index) implements Comparable<PhasePosition> {

  public static final PhasePosition FIRST = new PhasePosition(1, 0);

  public PhasePosition next(int phases) {
    return index + 1 < phases
        ? new PhasePosition(round, index + 1)
        : new PhasePosition(round + 1, 0);
  }

  /** Returns how many rounds a phase has completed while its team is at this position. */
  public long completedAt(int phase) {
    return phase < index ? round : round - 1;
  }

  @Override
  public int compareTo(PhasePosition other) {
    return round == other.round
        ? Integer.compare(index, other.index)
        : Long.compare(round, other.round);
  }
}
