package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.Removed;
import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.model.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The state of an agent in the registry, built by applying the records of one journal in order. It
 * holds a list of registrations, of which only the latest can be current. All processes that have
 * read the same records have the same state, so they agree on who holds the agent's name.
 *
 * <p>This class is not thread-safe.
 */
public final class AgentState implements JournalState<AgentRecord> {

  /** What became of a record. */
  enum Fate {
    COUNTED,
    /** It was ignored, because it did not fit at its place. */
    IGNORED,
    /** It is not in the journal, or was damaged there. */
    UNSEEN
  }

  /**
   * The effect of a record.
   *
   * @param registration the registration after it; empty if it has ended
   * @param failure the exception with which it has ended, if any
   * @param stop present if it has ended because the agent was stopped
   * @param byAnother whether it was ended by another process than the one that had registered it
   * @param byCleanup whether that was a cleanup
   * @param refusal whether the record only says that this start was refused (JOB-17)
   */
  public record Change(
      Moment at,
      Optional<Registration> registration,
      Optional<AgentFailure> failure,
      Optional<AgentStop> stop,
      boolean byAnother,
      boolean byCleanup,
      boolean refusal) {

    /** Returns the registration after a record that has not ended it. */
    public Registration held() {
      return registration.orElseThrow();
    }
  }

  private final List<Change> changes = new ArrayList<>();
  private final Map<String, Fate> fates = new HashMap<>();
  private @Nullable Head head;
  private @Nullable Registration newest;
  private @Nullable Deregister deregistered;
  private @Nullable Removed removed;
  private @Nullable String last;
  private long number;

  @SuppressWarnings("ReferenceEquality") // Each effect makes a new registration.
  @Override
  public void accept(AgentRecord record) {
    if (removed == null) {
      Optional<Registration> before = registration();
      record.applyTo(this);
      Optional<Registration> after =
          registration().filter(any -> removed == null || removed.rotated());
      if (after.orElse(null) != before.orElse(null)) {
        Moment at =
            record instanceof AgentRecord.Dated dated ? dated.at() : after.orElseThrow().lastSeen();
        changes.add(
            new Change(
                at,
                after,
                deregistered().flatMap(Deregister::failure),
                deregistered().flatMap(Deregister::stop),
                after.isEmpty()
                    && !OperationWriters.areSame(before.orElseThrow().op(), last().orElse("")),
                record instanceof Removed
                    || (record instanceof Deregister it
                        && it.op().startsWith(Deregister.BY_CLEANUP)),
                record instanceof AgentRecord.Refused));
      }
    }
  }

  /** Returns the effects of all records that had one, in order. */
  public List<Change> changes() {
    return Collections.unmodifiableList(changes);
  }

  /** Returns the state of a journal that has yet to be written and will begin with that head. */
  public static AgentState startingAt(Head head) {
    AgentState agent = new AgentState();
    agent.accept(head);
    return agent;
  }

  @Override
  public boolean blank() {
    return head == null && newest == null;
  }

  /** Returns the first record of this journal; empty until it has been read. */
  public Optional<Head> head() {
    return Optional.ofNullable(head);
  }

  /** Returns the current registration; empty if the agent is not registered. */
  public Optional<Registration> registration() {
    return deregistered == null ? newest() : Optional.empty();
  }

  /** Returns the newest registration, even if it has ended. */
  public Optional<Registration> newest() {
    return Optional.ofNullable(newest);
  }

  /** Returns the record that ended the newest registration. */
  public Optional<Deregister> deregistered() {
    return Optional.ofNullable(deregistered);
  }

  /** Returns the record that closed this journal. All records after it are ignored. */
  public Optional<Removed> removed() {
    return Optional.ofNullable(removed);
  }

  /** Returns the operation ID of the last record that counted. */
  public Optional<String> last() {
    return Optional.ofNullable(last);
  }

  /** Returns the number that the next registration will have. */
  public long nextNumber() {
    return number + 1;
  }

  /** Returns false if the journal that had a registration was deleted, rather than archived. */
  public boolean continues(Registration earlier) {
    return fate(earlier.op()) == Fate.COUNTED
        || head().orElse(Head.FIRST).after() >= earlier.number();
  }

  Fate fate(String op) {
    return fates.getOrDefault(op, Fate.UNSEEN);
  }

  /**
   * Returns the record that closes this journal. Returns nothing if the agent is not wanted.
   *
   * @param rotated whether the agent continues in a new journal, or is gone
   */
  public Optional<Removed> closing(
      boolean rotated, Predicate<AgentState> wanted, String op, Moment at) {
    return wanted.test(this) ? Optional.of(new Removed(op, last(), rotated, at)) : Optional.empty();
  }

  @Override
  public boolean closed() {
    return removed != null;
  }

  @Override
  public boolean sealed() {
    return removed != null && removed.seal();
  }

  @Override
  public boolean closedBy(String op) {
    return removed != null && removed.op().equals(op);
  }

  @Override
  public boolean known() {
    return newest != null;
  }

  @Override
  public long epoch() {
    return head().orElse(Head.FIRST).epoch();
  }

  @Override
  public Head successor() {
    if (removed == null) {
      throw new IllegalStateException("this journal is not closed");
    }
    return new Head(
        epoch() + 1,
        number,
        removed.rotated() ? registration() : Optional.empty(),
        Optional.of(removed.at()));
  }

  void begin(Head first) {
    if (blank()) {
      head = first;
      number = first.after();
      newest =
          first
              .registration()
              .map(it -> it.handedOn(first.at().orElse(it.lastSeen())))
              .orElse(null);
      last = first.registration().map(Registration::op).orElse(null);
    }
  }

  void register(Register record) {
    boolean counts =
        record.number() == nextNumber()
            && record.replaces().equals(registration().map(Registration::op));
    if (judge(record.op(), counts)) {
      newest = record.after(registration());
      number = record.number();
      deregistered = null;
    }
  }

  void change(String op, String registration, UnaryOperator<Registration> how) {
    if (judge(op, isCurrent(registration)) && newest != null) {
      newest = how.apply(newest);
    }
  }

  void deregister(Deregister record) {
    if (judge(record.op(), isCurrent(record.registration()))) {
      deregistered = record;
    }
  }

  void close(Removed record) {
    if (judge(record.op(), record.after().equals(last()))) {
      removed = record;
    }
  }

  /** Notes the fate of a record, and returns whether it counts. The same ID counts only once. */
  private boolean judge(String op, boolean counts) {
    if (fates.putIfAbsent(op, counts ? Fate.COUNTED : Fate.IGNORED) != null || !counts) {
      return false;
    }
    last = op;
    return true;
  }

  private boolean isCurrent(String registration) {
    return registration().map(Registration::op).filter(registration::equals).isPresent();
  }
}
