package io.agentsync.internal.syncpoint;

import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.WaitKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of a sync point, built by applying the records of one journal in order. It holds a list
 * of generations, of which only the latest can be open. This class decides which generation a
 * record belongs to, and {@link Generation} decides how that generation ends.
 *
 * <p>The state depends on the records alone, not even on a clock. All processes that have read the
 * same records therefore agree on it, without any further coordination.
 *
 * <p>Processes that create a sync point concurrently write to the same journal. The first head
 * counts, and the first record that opens a generation determines which agents are expected.
 *
 * <p>This class is not thread-safe.
 */
public final class SyncPoint implements JournalState<SyncRecord> {

  /** How many of the newest generations stay in memory as a whole: late agents ask for them. */
  private static final int WHOLE = 2;

  /** Generations without payloads are small, so more of them can stay in memory. */
  private static final int WHOLE_WITHOUT_PAYLOADS = 16;

  private final List<EndedGeneration> outlined = new ArrayList<>();
  private final List<Generation> generations = new ArrayList<>();

  /** Arrivals for the next generation that were withdrawn, perhaps before they were appended. */
  private final Set<String> withdrawnInAdvance = new HashSet<>();

  /** Arrivals that were ignored because their generation could not be opened by them. */
  private final Set<String> ignored = new HashSet<>();

  private long completedInOutlined;

  /** The last completed generation, if it has been outlined. Its result may still be needed. */
  private @Nullable Generation outlinedResult;

  private List<EndedGeneration> past = List.of();
  private @Nullable Head oldestRecalled;
  private @Nullable Generation readAgain;
  private @Nullable Head head;
  private @Nullable Spec bound;
  private @Nullable Removed removed;
  private @Nullable Removed seal;

  /** The number of rotations between the journals that this state was joined from. */
  private int rotations;

  @Override
  public void accept(SyncRecord record) {
    if (!closed()) {
      record.applyTo(this);
    }
  }

  /** Returns the state of a journal that has yet to be written and will begin with that head. */
  public static SyncPoint startingAt(Head head) {
    SyncPoint point = new SyncPoint();
    point.accept(head);
    return point;
  }

  /**
   * Returns whether this journal was begun by a rotation, rather than from scratch or after a
   * cleanup.
   */
  public boolean followsRotation() {
    return head != null && head.epoch() > 1 && head.spec().isPresent();
  }

  /** Returns whether this journal was begun by the rotation of an earlier one. */
  public boolean continues(SyncPoint earlier) {
    return followsRotation()
        && earlier.removed != null
        && earlier.removed.rotated()
        && earlier.removed.generation() == after()
        && earlier.lastEpoch() == epoch() - 1;
  }

  /**
   * Returns the state that readers would see if the earlier journal had not been rotated: the
   * generations of both. Returns this state if it does not {@link #continues continue} the earlier
   * one. Neither state may have been {@link #outline outlined}.
   */
  public SyncPoint joinedTo(SyncPoint earlier) {
    if (!continues(earlier)) {
      return this;
    }
    SyncPoint joined = new SyncPoint();
    joined.head = earlier.head;
    joined.rotations = earlier.rotations + 1 + rotations;
    joined.generations.addAll(earlier.generations);
    joined.generations.addAll(generations);
    joined.bound = bound;
    joined.removed = removed;
    return joined;
  }

  private long lastEpoch() {
    return epoch() + rotations;
  }

  /**
   * Adds the generations of earlier journals, which an operation asked for by {@code Recall}.
   *
   * @param before ended generations, in order; this journal's generations are left out
   * @param oldest the head of the oldest of those journals; {@link Head#FIRST} if they are all
   */
  public void recall(List<EndedGeneration> before, Head oldest) {
    past = before.stream().filter(known -> known.number() <= after()).toList();
    oldestRecalled = oldest;
  }

  /** Adds a generation that was read again, which an operation asked for by {@code ReadAgain}. */
  public void remember(Generation ended) {
    readAgain = ended;
  }

  /**
   * Frees memory: keeps only the outlines of old generations.
   *
   * @param settled the last generation for which no call waits any longer
   */
  public void outline(long settled) {
    while (generations.size() > WHOLE && generations.get(0).number() <= settled) {
      Generation oldest = generations.get(0);
      if (generations.size() <= WHOLE_WITHOUT_PAYLOADS && oldest.payloads().isEmpty()) {
        return;
      }
      outlined.add(EndedGeneration.of(oldest));
      completedInOutlined += oldest.completed() ? 1 : 0;
      generations.remove(0);
      if (generations.get(0).completed()) {
        outlinedResult = null;
      } else if (oldest instanceof Barrier && oldest.completed()) {
        outlinedResult = oldest;
      }
    }
  }

  /** Returns whether {@link #recall} has been called on this state. */
  public boolean hasRecalledAny() {
    return oldestRecalled != null;
  }

  /**
   * Returns whether an operation has to ask for more generations of earlier journals.
   *
   * @param needsEarlier whether it needs any from before the journal with that head
   */
  boolean lacks(Predicate<Head> needsEarlier) {
    return lacks(needsEarlier, needsEarlier);
  }

  /** As {@link #lacks(Predicate)}, for a call that has its own test for archived journals. */
  boolean lacks(Predicate<Head> needsHistory, Predicate<Head> needsOlder) {
    if (head == null || head.after() == 0 || !needsHistory.test(head)) {
      return false;
    }
    return oldestRecalled == null
        || (oldestRecalled.after() > 0 && needsOlder.test(oldestRecalled));
  }

  @Override
  public boolean blank() {
    return head == null && generations.isEmpty();
  }

  /** Returns the first record of this journal; empty until it has been read. */
  public Optional<Head> head() {
    return Optional.ofNullable(head);
  }

  /** Returns the generations of this journal that are in memory as a whole, in order. */
  public List<Generation> generations() {
    return Collections.unmodifiableList(generations);
  }

  /** Returns the {@link #generations} that have a higher number. */
  public List<Generation> generationsAfter(long number) {
    long skipped = Math.max(0, Math.min(number - outlinedUpTo(), generations.size()));
    return generations().subList((int) skipped, generations.size());
  }

  /** Returns all known generations that have ended and have a higher number, in order. */
  List<EndedGeneration> endedAfter(long number) {
    if (number >= newestEnded()) {
      return List.of();
    }
    List<EndedGeneration> ended = new ArrayList<>();
    for (EndedGeneration known : past) {
      if (known.number() > number) {
        ended.add(known);
      }
    }
    long skipped = Math.max(0, Math.min(number - after(), outlined.size()));
    ended.addAll(outlined.subList((int) skipped, outlined.size()));
    for (Generation generation : generationsAfter(number)) {
      if (!generation.open()) {
        ended.add(EndedGeneration.of(generation));
      }
    }
    return ended;
  }

  /** Returns the generation of that number if it has ended, and is known. */
  public Optional<EndedGeneration> ended(long number) {
    return endedAfter(number - 1).stream().filter(known -> known.number() == number).findFirst();
  }

  /** Returns the whole generation behind an outline; empty if it has to be read again. */
  public Optional<Generation> whole(EndedGeneration ended) {
    return known(ended.number(), ended.nonce())
        .or(
            () ->
                Optional.ofNullable(readAgain).filter(read -> read.nonce().equals(ended.nonce())));
  }

  /** Returns the generation of a result that was just made: in memory, or read again for it. */
  public Optional<Generation> whole(long number) {
    return generation(number)
        .or(() -> Optional.ofNullable(readAgain).filter(read -> read.number() == number));
  }

  /** Returns the newest generation, open or ended. */
  public Optional<Generation> newest() {
    return Optional.ofNullable(newestOrNull());
  }

  /**
   * Returns whether an operation has to recall earlier journals before it asks for {@link
   * #newestArchived}.
   */
  boolean lacksNewest() {
    return generations.isEmpty() && followsRotation() && lacks(it -> it.after() >= after());
  }

  /**
   * Returns the newest generation if it is in the previous journal, because none has been opened
   * since the rotation.
   */
  Optional<EndedGeneration> newestArchived() {
    return generations.isEmpty() && followsRotation() ? ended(after()) : Optional.empty();
  }

  /** Returns the generation of that number, if it is one of {@link #generations}. */
  public Optional<Generation> generation(long number) {
    long index = number - outlinedUpTo() - 1;
    return index >= 0 && index < generations.size()
        ? Optional.of(generations.get((int) index))
        : Optional.empty();
  }

  /** Returns the number that the next generation will have. */
  public long nextNumber() {
    return outlinedUpTo() + generations.size() + 1;
  }

  /** Returns how many generations have been opened in this journal. */
  public long sinceHead() {
    return outlined.size() + (long) generations.size();
  }

  /** Returns how many generations have been completed, in this journal and before. */
  public long completed() {
    return head().orElse(Head.FIRST).completed()
        + completedInOutlined
        + generations.stream().filter(Generation::completed).count();
  }

  /** Returns the last completed generation, if it is in this journal. */
  public Optional<Generation> lastCompleted() {
    for (int i = generations.size() - 1; i >= 0; i--) {
      if (generations.get(i).completed()) {
        return Optional.of(generations.get(i));
      }
    }
    return Optional.ofNullable(outlinedResult);
  }

  /** Returns the result of the {@link #lastCompleted} generation, for an agent that comes later. */
  public Optional<SyncResult> lastResult(String syncId) {
    return lastCompleted().map(it -> SyncResults.late(syncId, it));
  }

  Optional<PhaseAttempt> newestAttempt() {
    return newestOrNull() instanceof Barrier newest
        ? Optional.of(newest.attempt())
        : Optional.empty();
  }

  /** Returns what the ended generations say about the team whose phase this may be. */
  public PhaseState phaseState() {
    return newestOrNull() instanceof Barrier newest
        ? newest.attempt().state()
        : head().orElse(Head.FIRST).phase();
  }

  public Optional<Generation> open() {
    return Optional.ofNullable(openOrNull());
  }

  /** Returns which kind of wait this journal holds. */
  public WaitKind kind() {
    Generation newest = newestOrNull();
    return newest == null ? WaitKind.BARRIER : newest.kind();
  }

  /** Returns the newest attempt of the gather, if this is the journal of one. */
  public Optional<Gather> gather() {
    return newest().flatMap(Generation::asGather);
  }

  /** Returns an attempt of the gather, however old it is. */
  public Optional<Gather> attempt(long number) {
    return gather().flatMap(newest -> newest.attempt(number));
  }

  /** Returns the gather, which the record opens if the ID has never been used (G-2, G-7). */
  Optional<Gather> gatherOpenedBy(GatherRecord record) {
    if (nextNumber() == Gather.NUMBER) {
      add(new Gather(record));
    }
    return gather();
  }

  /** Begins the next attempt of the gather, or the oldest one of a trimmed journal (JOB-15). */
  void reopen(Reopen record) {
    Instant began = head().flatMap(Head::trimmedFrom).orElse(null);
    if (began != null && newestOrNull() == null && record.attempt() == nextNumber()) {
      add(Gather.afterTrim(record, began));
    } else {
      gather().flatMap(it -> it.reopen(record)).ifPresent(this::add);
    }
  }

  private @Nullable Generation newestOrNull() {
    return generations.isEmpty() ? null : generations.get(generations.size() - 1);
  }

  private @Nullable Generation openOrNull() {
    Generation newest = newestOrNull();
    return newest != null && newest.open() ? newest : null;
  }

  /** Returns the spec that an agent without a view of its own opens the next generation with. */
  public Optional<Spec> newestSpec() {
    Generation newest = newestOrNull();
    return newest == null ? head().orElse(Head.FIRST).spec() : Optional.of(newest.spec());
  }

  /** Returns the declared spec, which the next generation must have, too. */
  public Optional<Spec> boundSpec() {
    return Optional.ofNullable(bound);
  }

  /**
   * Returns the record that closed this journal for archiving. All records after it are ignored.
   */
  public Optional<Removed> removed() {
    return Optional.ofNullable(removed);
  }

  /** Returns what became of the arrival with that operation ID, meant for that generation. */
  public ArrivalFate fate(String op, long number) {
    Optional<Generation> generation = generation(number);
    if (generation.isPresent()) {
      return generation.get().fate(op);
    }
    if (withdrawnInAdvance.contains(op)) {
      return ArrivalFate.WITHDRAWN;
    }
    boolean past = number < nextNumber();
    return past || ignored.contains(op) || removed != null
        ? ArrivalFate.IGNORED
        : ArrivalFate.UNSEEN;
  }

  /**
   * Returns the record that closes this journal. Returns nothing if its newest generation is open,
   * or is not wanted.
   *
   * @param rotated whether the sync point continues in a new journal, or is gone
   */
  public Optional<Removed> closing(
      boolean rotated, Predicate<Generation> wanted, String op, Moment at) {
    return newest()
        .filter(newest -> !newest.open() && wanted.test(newest))
        .map(newest -> new Removed(op, newest.number(), newest.nonce(), rotated, at));
  }

  @Override
  public boolean closed() {
    return removed != null || seal != null;
  }

  @Override
  public boolean sealed() {
    return seal != null;
  }

  @Override
  public boolean closedBy(String op) {
    return removed != null && removed.op().equals(op);
  }

  @Override
  public boolean known() {
    return !generations.isEmpty() || newestSpec().isPresent();
  }

  @Override
  public Head successor() {
    // A version without J-9 archives a sealed journal.
    Removed closing = removed == null ? seal : removed;
    if (closing == null) {
      throw new IllegalStateException("this journal is not closed");
    }
    return headAfterThis(epoch() + 1, closing.rotated(), Optional.of(closing.at()));
  }

  /** Returns the head for beginning this journal again if its records are lost, except arrivals. */
  public Head salvaged() {
    return headAfterThis(epoch(), true, Optional.empty());
  }

  private Head headAfterThis(long epoch, boolean withSpec, Optional<Moment> at) {
    PhaseState phase = phaseState();
    return new Head(
        epoch,
        nextNumber() - 1,
        completed(),
        newestSpec().filter(spec -> withSpec && !spec.required().isEmpty()),
        withSpec && bound != null,
        at,
        Optional.empty(),
        phase.isPhase() ? phase : PhaseState.NONE);
  }

  @Override
  public long epoch() {
    return head().orElse(Head.FIRST).epoch();
  }

  void begin(Head first) {
    if (head == null && generations.isEmpty()) {
      head = first;
      bound = first.declared() ? first.spec().orElse(null) : null;
    }
  }

  void declare(Declare record) {
    if (canOpen(record.generation())) {
      bound = record.spec();
      addBarrier(new Barrier(this, record.op(), record.spec(), true, record.at()));
    }
  }

  void arrive(Arrive record) {
    if (withdrawnInAdvance.contains(record.op())) {
      return;
    }
    Generation open = openOrNull();
    Spec view = resolve(record.view());
    if (open != null && open.number() == record.generation()) {
      if (open instanceof Barrier barrier) {
        barrier.arrive(record, view);
      }
    } else if (canOpen(record.generation()) && view != null) {
      openBy(record, view);
    } else if (record.generation() >= nextNumber()) {
      ignored.add(record.op());
    }
  }

  void withdraw(Withdraw record) {
    Optional<Generation> generation = generation(record.generation());
    if (generation.isPresent()) {
      generation.filter(Generation::open).ifPresent(open -> open.withdraw(record));
    } else if (record.generation() >= nextNumber()) {
      withdrawnInAdvance.add(record.claim());
    }
  }

  void close(Removed record) {
    boolean newest = record.generation() == nextNumber() - 1;
    if (newest && known(record.generation(), record.nonce()).isPresent() && open().isEmpty()) {
      seal = record.seal() ? record : null;
      removed = record.seal() ? null : record;
    }
  }

  Optional<Generation> open(long number, String nonce) {
    Optional<Generation> known = known(number, nonce);
    return known.isPresent() && known.get().open() ? known : Optional.empty();
  }

  Optional<Generation> known(long number, String nonce) {
    Optional<Generation> found = generation(number);
    return found.isPresent() && found.get().nonce().equals(nonce) ? found : Optional.empty();
  }

  private void openBy(Arrive record, Spec view) {
    Spec spec = bound != null ? bound : view;
    if (spec.implies(view) && spec.required().contains(record.agent())) {
      Barrier opened = new Barrier(this, record.op(), spec, false, record.at());
      addBarrier(opened);
      opened.arrive(record, spec);
    } else {
      ignored.add(record.op());
      newest().ifPresent(newest -> newest.note(newest.mismatchOf(record, view)));
    }
  }

  private void addBarrier(Barrier barrier) {
    barrier.withdrawInAdvance(withdrawnInAdvance);
    add(barrier);
  }

  private void add(Generation generation) {
    withdrawnInAdvance.clear();
    ignored.clear();
    generations.add(generation);
  }

  private @Nullable Spec resolve(ExpectedSpec view) {
    String like = view.like().orElse(null);
    if (like == null) {
      return view.spec().orElse(null);
    }
    if (like.equals(ExpectedSpec.HEAD)) {
      return head().orElse(Head.FIRST).spec().orElse(null);
    }
    // Nearly always one of the newest.
    for (int i = generations.size() - 1; i >= 0; i--) {
      Generation known = generations.get(i);
      if (known.nonce().equals(like)) {
        return known.spec();
      }
    }
    for (int i = outlined.size() - 1; i >= 0; i--) {
      EndedGeneration known = outlined.get(i);
      if (known.nonce().equals(like)) {
        return known.spec();
      }
    }
    return null;
  }

  private boolean canOpen(long number) {
    return number == nextNumber() && openOrNull() == null && kind() == WaitKind.BARRIER;
  }

  private long after() {
    return head == null ? 0 : head.after();
  }

  /** Returns the number of the last generation that has ended; 0 if none has. */
  long newestEnded() {
    return nextNumber() - (openOrNull() == null ? 1 : 2);
  }

  private long outlinedUpTo() {
    return after() + outlined.size();
  }

  /** What became of an {@code arrive} record. */
  public enum ArrivalFate {
    /** It counts in its generation. */
    COUNTED,
    /** It was withdrawn. */
    WITHDRAWN,
    /** It was turned away, because the agent expected something else of the generation. */
    MISMATCHED,
    /** It was ignored, because its generation was not open at its place. */
    IGNORED,
    /** It is not in the journal, or was damaged there. */
    UNSEEN
  }
}
