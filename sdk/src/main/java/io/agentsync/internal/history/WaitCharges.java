package io.agentsync.internal.history;

import io.agentsync.internal.history.AgentSpan.Kind;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Barrier.Departure;
import io.agentsync.internal.syncpoint.BlockedTime;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says whom the agents of one wait at a barrier have waited for. <b>Each second that an agent has
 * waited is charged, in equal shares, to the agents that were still missing in that second.</b>
 *
 * <ul>
 *   <li>An agent waits from its arrival until its withdrawal or the end, and not beyond a deadline.
 *       A member of a team also waits between two attempts at a phase. Two calls count once.
 *   <li>A waiter that was killed waits until its last sign of life. Its death has no time, so it is
 *       missing only from the moment at which another process withdraws its arrival (SP-26).
 *   <li>A required agent is missing unless it has an arrival or has been excused. If a quorum was
 *       met, only the agents that did arrive were missing.
 *   <li>If a failure has roots, they share the time of all other agents instead. Their own time is
 *       charged to nobody, unless they were waiting for each other.
 * </ul>
 *
 * <p>{@link WaitChains} then follows the agents that were missing because they were waiting
 * elsewhere. All times are nanoseconds since the first record, measured as SP-11 says.
 */
public final class WaitCharges {

  /** Leaves room to add a deadline to any time. */
  private static final long MOST_SECONDS = Duration.ofNanos(Long.MAX_VALUE / 8).toSeconds();

  /**
   * An arrival that its caller has not withdrawn, so that its process may have been killed.
   *
   * @param replaced whether it was found dead, or another process has arrived under its name
   * @param foundDead whether another process has withdrawn it, because its own had died (SP-26)
   * @param length how long it has waited, if it was not killed
   */
  public record Waiter(
      String agent,
      String session,
      Moment arrived,
      boolean replaced,
      boolean foundDead,
      Duration length) {

    /** Returns whether a sign of life shows that it has waited to the end. */
    public boolean hasLastedUntil(Moment sign) {
      return arrived.elapsedUntil(sign).compareTo(length) >= 0;
    }
  }

  /**
   * The last sign of life of a waiter that was killed or replaced.
   *
   * @param diedWaiting whether the records prove that it died before its wait was over
   */
  public record LastSign(Moment at, boolean diedWaiting) {}

  /**
   * The agents that a failure is blamed on; none if the wait has not failed.
   *
   * @param cycle whether they were waiting for each other
   */
  public record Roots(Set<String> agents, boolean cycle) {
    public static final Roots NONE = new Roots(Set.of(), false);
  }

  /**
   * The outcome of the rule.
   *
   * @param unattended for how long nobody was waiting, because those that had been were killed
   * @param spans when each agent was missing or waiting, sorted by the beginning
   * @param blocked what the arrivals say about their agents' earlier futures
   */
  public record Result(
      Map<String, Duration> charges,
      Duration unattended,
      List<AgentSpan> spans,
      List<BlockedTime> blocked) {}

  private enum State {
    REQUIRED,
    PRESENT,
    WAITING,
    /** See {@link Kind#ARRIVED}. */
    ARRIVED,
    DEAD,
    /** It has shown no sign of life, but may have died only after the wait. */
    SILENT
  }

  private record Change(long at, String agent, State state, int by) {}

  /**
   * One arrival.
   *
   * @param until when it was withdrawn, or its attempt was over
   * @param retries whether its caller would go on to the next attempt
   * @param gaveUp whether its caller has withdrawn it
   * @param sentAway whether an abort has ended it
   */
  private record Call(
      String agent,
      Optional<String> session,
      Moment arrived,
      long from,
      long until,
      boolean retries,
      boolean gaveUp,
      boolean sentAway,
      boolean foundDead,
      Visit visit) {}

  private final Moment origin;
  private final List<Change> changes = new ArrayList<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<BlockedTime> blocked = new ArrayList<>();
  private Optional<Moment> began = Optional.empty();
  private final long end;
  private final boolean isPhase;

  /**
   * Follows the agents through a wait at a barrier.
   *
   * @param attempts its one generation, or the attempts at a phase in their order
   */
  public static WaitCharges of(List<Generation> attempts, Moment now) {
    return new WaitCharges(attempts.stream().map(Barrier.class::cast).toList(), now);
  }

  private WaitCharges(List<Barrier> attempts, Moment now) {
    this.origin = attempts.get(0).first().map(Arrive::at).orElse(attempts.get(0).openedAt());
    this.end = endOf(attempts.getLast(), now);
    this.isPhase = attempts.getLast().asPhase().isPresent();
    long required = Long.MIN_VALUE;
    for (int i = 0; i < attempts.size(); i++) {
      Barrier attempt = attempts.get(i);
      long next = i + 1 < attempts.size() ? at(attempts.get(i + 1).openedAt()) : Long.MAX_VALUE;
      for (String agent : awaitedIn(attempt)) {
        add(agent, State.REQUIRED, required, next);
      }
      required = next;
      addCalls(attempt, endOf(attempt, now));
      for (Excuse excuse : attempt.allExcuses()) {
        add(excuse.agent(), State.PRESENT, at(excuse.at()), endOfExcuse(attempts, i));
      }
    }
    follow();
  }

  private static Set<String> awaitedIn(Barrier attempt) {
    boolean quorumMet =
        attempt.spec().quorum().isPresent()
            && attempt.end().map(End::outcome).equals(Optional.of(SyncOutcome.COMPLETED));
    return quorumMet ? attempt.arrived() : attempt.spec().required();
  }

  private long endOf(Barrier attempt, Moment now) {
    End over = attempt.end().orElse(null);
    // A timeout is recorded only when a process notices it.
    return over == null
        ? Math.min(at(now), deadlineOf(attempt))
        : at(over.at()) - nanos(Duration.between(over.due(), over.at().wall()));
  }

  private long deadlineOf(Barrier attempt) {
    long earliest = Long.MAX_VALUE;
    for (Deadline deadline : attempt.lastDeadlines()) {
      long after = nanos(deadline.after().plus(attempt.overtime()));
      earliest = Math.min(earliest, at(deadline.from()) + after);
    }
    return earliest;
  }

  /** An excuse lasts through the attempts that follow a timeout or a loss. */
  private long endOfExcuse(List<Barrier> attempts, int excusedIn) {
    for (int i = excusedIn; i + 1 < attempts.size(); i++) {
      if (!isRetried(attempts.get(i))) {
        return at(attempts.get(i + 1).openedAt());
      }
    }
    return Long.MAX_VALUE;
  }

  private static boolean isRetried(Barrier attempt) {
    return attempt.end().filter(it -> PhaseAttempt.isRepeatedAfter(it.outcome())).isPresent();
  }

  private void addCalls(Barrier attempt, long over) {
    for (Departure left : attempt.departures()) {
      Moment arrived = left.withdrawal().arrived();
      long until = Math.min(at(left.withdrawal().at()), over);
      calls.add(
          new Call(
              left.agent(),
              left.withdrawal().session(),
              arrived,
              at(arrived),
              until,
              false,
              !left.died(),
              false,
              left.died(),
              visit(
                  left.claim(),
                  left.withdrawal().session(),
                  left.withdrawal().caller(),
                  left.blocking())));
    }
    boolean retries = isRetried(attempt);
    boolean isAborted = attempt.end().map(End::outcome).equals(Optional.of(SyncOutcome.ABORTED));
    for (Arrive claim : attempt.claims()) {
      if (attempt.counts(claim)) {
        // Without a session, nobody is there to end the generation at its deadline.
        long until = claim.session().isPresent() ? over : Math.min(over, deadlineOf(attempt));
        calls.add(
            new Call(
                claim.agent(),
                claim.session(),
                claim.at(),
                at(claim.at()),
                until,
                retries,
                false,
                isAborted,
                false,
                visit(claim.op(), claim.session(), claim.caller(), claim.blocking())));
      }
    }
  }

  private Visit visit(String op, Optional<String> session, Caller caller, boolean blocking) {
    blocked.addAll(caller.blocked());
    return Visit.of(op, session.orElse(""), caller, blocking);
  }

  /** Goes backward, so that each call knows the next one of its agent. */
  private void follow() {
    calls.sort(Comparator.comparingLong(Call::from));
    Map<String, Call> later = new HashMap<>();
    for (int i = calls.size() - 1; i >= 0; i--) {
      Call call = calls.get(i);
      Call next = later.put(call.agent, call);
      boolean continues = next != null && next.session.equals(call.session);
      long until = call.until;
      if (next != null && continues && call.retries) {
        until = Math.max(until, next.from);
      }
      add(call.agent, State.PRESENT, call.from, until);
      if (call.session.isEmpty()) {
        add(call.agent, call.visit.blocking() ? State.WAITING : State.ARRIVED, call.from, until);
      } else if (call.gaveUp) {
        add(call.agent, State.WAITING, call.from, until);
      } else if (until > call.from) {
        boolean replaced = call.foundDead || (next != null && !continues);
        Duration length = Duration.ofNanos(until - call.from);
        waiters.add(
            new Waiter(
                call.agent, call.session.get(), call.arrived, replaced, call.foundDead, length));
      }
      began = Optional.of(call.arrived);
    }
  }

  private void add(String agent, State state, long from, long until) {
    add(changes, agent, state, from, until);
  }

  /** All states are over at the end, which therefore needs no changes. */
  private void add(List<Change> to, String agent, State state, long from, long until) {
    if (from < Math.min(until, end)) {
      to.add(new Change(from, agent, state, 1));
      if (until < end) {
        to.add(new Change(until, agent, state, -1));
      }
    }
  }

  private long at(Moment moment) {
    return between(origin, moment);
  }

  static long between(Moment from, Moment to) {
    Duration since = from.until(to).orElse(null);
    return nanos(since == null ? Duration.between(from.wall(), to.wall()) : since);
  }

  static long nanos(Duration time) {
    long seconds = Math.max(-MOST_SECONDS, Math.min(time.getSeconds(), MOST_SECONDS));
    return seconds * 1_000_000_000 + time.getNano();
  }

  /** Returns the time of the first arrival; empty if nobody has arrived. */
  public Optional<Instant> began() {
    return began.map(Moment::wall);
  }

  /** Returns the moment from which its times count. */
  public Moment origin() {
    return origin;
  }

  /** Returns the time from the first arrival to the end, without the {@link #pauses}. */
  public Duration length() {
    long all = began.map(first -> end - at(first)).orElse(0L);
    return Duration.ofNanos(Math.max(0, all - pauses().toNanos()));
  }

  /**
   * Returns the time in which everyone had withdrawn, or had been sent away by an abort, as while a
   * team is stopped.
   */
  public Duration pauses() {
    long pauses = 0;
    Call last = null;
    for (Call call : calls) {
      pauses += pauseAfter(last, call.from);
      last = last == null || call.until >= last.until ? call : last;
    }
    return Duration.ofNanos(pauses + pauseAfter(last, end));
  }

  private static long pauseAfter(@Nullable Call last, long next) {
    return last != null && (last.gaveUp || last.sentAway) ? Math.max(0, next - last.until) : 0;
  }

  public List<Waiter> waiters() {
    return waiters;
  }

  /**
   * Applies the rule.
   *
   * @param killed is empty for a waiter that counts to the end
   */
  public Result charge(Roots roots, Function<Waiter, Optional<LastSign>> killed) {
    List<Change> all = new ArrayList<>(changes);
    for (Waiter waiter : waiters) {
      long from = at(waiter.arrived);
      long until = from + waiter.length.toNanos();
      LastSign sign = killed.apply(waiter).orElse(null);
      long alive =
          sign == null
              ? until
              : Math.min(until, from + nanos(waiter.arrived.elapsedUntil(sign.at)));
      // A last sign of life may be an arrival elsewhere, and must not look like the end of the
      // wait.
      boolean mayPassOn = alive >= until || isPhase;
      add(all, waiter.agent, mayPassOn ? State.WAITING : State.ARRIVED, from, alive);
      if (sign != null && alive < until) {
        add(all, waiter.agent, sign.diedWaiting ? State.DEAD : State.SILENT, alive, end);
      }
    }
    all.sort(Comparator.comparingLong(Change::at));
    Sweep sweep = new Sweep();
    all.forEach(sweep::apply);
    sweep.finish(end);
    return new Result(sweep.charges(roots), rounded(sweep.unattended), spans(sweep), blocked);
  }

  private List<AgentSpan> spans(Sweep sweep) {
    if (calls.isEmpty()) {
      return List.of();
    }
    Map<String, NavigableMap<Long, Call>> arrivals = new HashMap<>();
    calls.forEach(
        it -> arrivals.computeIfAbsent(it.agent, any -> new TreeMap<>()).putIfAbsent(it.from, it));
    List<AgentSpan> spans = new ArrayList<>();
    sweep.accounts.forEach((agent, account) -> {
      for (int i = 0; i < account.turns.size(); i++) {
        Turn turn = account.turns.get(i);
        // A required agent is missing since forever.
        long from = Math.max(turn.at, calls.get(0).from);
        long until = i + 1 < account.turns.size() ? account.turns.get(i + 1).at : end;
        if (turn.kind != null && from < until) {
          spans.add(span(agent, turn.kind, from, until, arrivals.get(agent)));
        }
      }
    });
    spans.sort(Comparator.comparingLong(AgentSpan::from));
    return spans;
  }

  private static AgentSpan span(
      String agent, Kind kind, long from, long until, @Nullable NavigableMap<Long, Call> calls) {
    Map.Entry<Long, Call> call = null;
    if (calls != null) {
      call = kind == Kind.MISSING ? calls.higherEntry(from) : calls.floorEntry(from);
    }
    if (call == null) {
      return new AgentSpan(agent, kind, from, until, AgentSpan.NEVER, Visit.NONE);
    }
    long arrived = kind == Kind.MISSING ? call.getKey() : AgentSpan.NEVER;
    return new AgentSpan(agent, kind, from, until, arrived, call.getValue().visit);
  }

  private static Duration rounded(double nanos) {
    return Duration.ofNanos(Math.round(nanos));
  }

  /** The beginning of a span, or of a time in which an agent is neither missing nor waiting. */
  private record Turn(long at, @Nullable Kind kind) {}

  /** What one agent is doing, and what it has added up to. */
  private static final class Account {
    int required;
    int present;
    int calls;
    int looseCalls;
    double waited;
    double charged;
    final List<Turn> turns = new ArrayList<>(3);

    boolean isMissing() {
      return required > 0 && present == 0;
    }

    /** Of several changes at the same time, only the result counts. */
    void noteTurn(long at) {
      if (!turns.isEmpty() && turns.getLast().at == at) {
        turns.removeLast();
      }
      Kind kind = kind();
      if (turns.isEmpty() || turns.getLast().kind != kind) {
        turns.add(new Turn(at, kind));
      }
    }

    private @Nullable Kind kind() {
      if (calls > 0) {
        return Kind.WAITING;
      } else if (looseCalls > 0) {
        return Kind.ARRIVED;
      }
      return isMissing() ? Kind.MISSING : null;
    }
  }

  /**
   * Goes through the changes in order. An account subtracts a running total when a state begins,
   * and adds it when the state ends, so that a change costs the same however large the team is.
   */
  private static final class Sweep {
    private final Map<String, Account> accounts = new HashMap<>();
    private long now;
    private int waiting;
    private int missing;
    private int dead;
    private int silent;

    /** The time for which anyone has been waiting. */
    private double attended;

    /** What an agent that had been missing all along would have been charged. */
    private double share;

    private double unattended;

    private void advance(long to) {
      if (waiting > 0) {
        attended += (double) (to - now);
        share += missing == 0 ? 0 : (double) (to - now) * waiting / missing;
      } else if (dead > 0 && silent == 0) {
        unattended += (double) (to - now);
      }
      now = to;
    }

    void finish(long end) {
      advance(end);
      accounts.values().forEach(account -> count(account, -1));
    }

    void apply(Change change) {
      advance(change.at);
      Account account = accounts.computeIfAbsent(change.agent, any -> new Account());
      count(account, -1);
      switch (change.state) {
        case REQUIRED -> account.required += change.by;
        case PRESENT -> account.present += change.by;
        case WAITING -> account.calls += change.by;
        case ARRIVED -> account.looseCalls += change.by;
        case DEAD -> dead += change.by;
        case SILENT -> silent += change.by;
      }
      count(account, 1);
      account.noteTurn(change.at);
    }

    private void count(Account account, int sign) {
      if (account.calls + account.looseCalls > 0) {
        waiting += sign;
        account.waited -= sign * attended;
      }
      if (account.isMissing()) {
        missing += sign;
        account.charged -= sign * share;
      }
    }

    Map<String, Duration> charges(Roots roots) {
      Map<String, Duration> charges = new HashMap<>();
      if (roots.agents.isEmpty()) {
        accounts.forEach((agent, account) -> charges.put(agent, rounded(account.charged)));
      } else {
        double ofOthers = 0;
        double ofRoots = 0;
        for (Map.Entry<String, Account> account : accounts.entrySet()) {
          boolean isRoot = roots.agents.contains(account.getKey());
          ofRoots += isRoot ? account.getValue().waited : 0;
          ofOthers += isRoot ? 0 : account.getValue().waited;
        }
        int size = roots.agents.size();
        for (String root : roots.agents) {
          double own = accounts.getOrDefault(root, new Account()).waited;
          double inCycle = roots.cycle && size > 1 ? (ofRoots - own) / (size - 1) : 0;
          charges.put(root, rounded(ofOthers / size + inCycle));
        }
      }
      charges.values().removeIf(it -> it.isZero() || it.isNegative());
      return charges;
    }
  }
}
