package io.agentsync.internal.syncpoint;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The generations of one journal, as far as a {@link SyncPoint} keeps them in memory. A journal can
 * hold thousands, each with its payloads. So a process that follows it keeps only the newest ones
 * whole, and reduces the others to an outline, an {@link EndedGeneration}.
 *
 * <p>This class is not thread-safe.
 */
public final class KeptGenerations {

  /** How many of the newest generations stay whole, because late agents ask for them. */
  private static final int WHOLE = 2;

  /** Generations without payloads are small, so more of them can stay whole. */
  private static final int WHOLE_WITHOUT_PAYLOADS = 16;

  // Their numbers have no gaps: first come the outlines, then the whole generations.
  private final List<EndedGeneration> outlines = new ArrayList<>();
  private final List<Generation> whole = new ArrayList<>();

  private long lastOfEarlierJournals;
  private long completedInOutlines;

  /** The last completed generation, if it has been outlined. Its result may still be needed. */
  private @Nullable Generation outlinedResult;

  KeptGenerations() {}

  /**
   * Frees memory: keeps only the outlines of old generations.
   *
   * @param settled the last generation for which no call is waiting any longer
   */
  public void outline(long settled) {
    while (whole.size() > WHOLE && whole.get(0).number() <= settled) {
      Generation oldest = whole.get(0);
      if (whole.size() <= WHOLE_WITHOUT_PAYLOADS && oldest.payloads().isEmpty()) {
        return;
      }
      outlines.add(EndedGeneration.of(oldest));
      completedInOutlines += oldest.completed() ? 1 : 0;
      whole.remove(0);
      if (whole.get(0).completed()) {
        outlinedResult = null;
      } else if (oldest instanceof Barrier && oldest.completed()) {
        outlinedResult = oldest;
      }
    }
  }

  /** Returns how many generations have been opened in this journal. */
  public long count() {
    return outlines.size() + (long) whole.size();
  }

  /** Returns the whole generations that have a higher number, in order. */
  public List<Generation> wholeAfter(long number) {
    long skipped = Math.max(0, Math.min(number - lastOutlined(), whole.size()));
    return whole().subList((int) skipped, whole.size());
  }

  void startAfter(long number) {
    lastOfEarlierJournals = number;
  }

  void add(Generation generation) {
    whole.add(generation);
  }

  List<Generation> whole() {
    return Collections.unmodifiableList(whole);
  }

  Optional<Generation> whole(long number) {
    long index = number - lastOutlined() - 1;
    return index >= 0 && index < whole.size()
        ? Optional.of(whole.get((int) index))
        : Optional.empty();
  }

  /** Returns the newest generation, which is always whole; null if none has been opened. */
  @Nullable Generation newest() {
    return whole.isEmpty() ? null : whole.getLast();
  }

  long nextNumber() {
    return lastOutlined() + whole.size() + 1;
  }

  /** Returns the outlines of the generations that have ended and have a higher number, in order. */
  List<EndedGeneration> endedAfter(long number) {
    long skipped = Math.max(0, Math.min(number - lastOfEarlierJournals, outlines.size()));
    List<EndedGeneration> ended = new ArrayList<>(outlines.subList((int) skipped, outlines.size()));
    for (Generation generation : wholeAfter(number)) {
      if (!generation.open()) {
        ended.add(EndedGeneration.of(generation));
      }
    }
    return ended;
  }

  long completed() {
    return completedInOutlines + whole.stream().filter(Generation::completed).count();
  }

  Optional<Generation> lastCompleted() {
    for (int i = whole.size() - 1; i >= 0; i--) {
      if (whole.get(i).completed()) {
        return Optional.of(whole.get(i));
      }
    }
    return Optional.ofNullable(outlinedResult);
  }

  /** Returns the spec of the generation with that nonce; null if this journal has none. */
  @Nullable Spec specOf(String nonce) {
    // Search backwards, because it is nearly always one of the newest.
    for (int i = whole.size() - 1; i >= 0; i--) {
      if (whole.get(i).nonce().equals(nonce)) {
        return whole.get(i).spec();
      }
    }
    for (int i = outlines.size() - 1; i >= 0; i--) {
      if (outlines.get(i).nonce().equals(nonce)) {
        return outlines.get(i).spec();
      }
    }
    return null;
  }

  private long lastOutlined() {
    return lastOfEarlierJournals + outlines.size();
  }
}
