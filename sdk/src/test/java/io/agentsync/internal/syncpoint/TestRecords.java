package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Builds journals for the tests of the rules. Each record is written one second after the last. */
final class TestRecords {

  static final Domain HERE = new Domain("boot-1", Optional.empty());
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final SyncPoint point;
  private long seconds;

  TestRecords() {
    this(Head.FIRST);
  }

  TestRecords(Head head) {
    point = SyncPoint.startingAt(head);
  }

  SyncPoint point() {
    return point;
  }

  Generation generation(long number) {
    return point.generation(number).orElseThrow();
  }

  static Moment at(long seconds) {
    return new Moment(
        Instant.EPOCH.plusSeconds(seconds),
        Optional.of(HERE),
        Duration.ofSeconds(seconds).toNanos());
  }

  static Spec spec(String... agents) {
    return new Spec(new TreeSet<>(Set.of(agents)), CompletionRule.ALL, TIMEOUT);
  }

  Moment now() {
    return at(seconds);
  }

  TestRecords declare(String op, long generation, Spec spec) {
    return add(new Declare(op, generation, spec, tick()));
  }

  TestRecords arrive(String op, long generation, String agent, Spec view) {
    return add(arrival(op, generation, agent, ExpectedSpec.of(view), Optional.empty()));
  }

  TestRecords arriveLike(String op, long generation, String agent, String nonce) {
    return add(arrival(op, generation, agent, ExpectedSpec.like(nonce), Optional.empty()));
  }

  TestRecords arriveWithin(String op, long generation, String agent, Spec view, Duration timeout) {
    return add(arrival(op, generation, agent, ExpectedSpec.of(view), Optional.of(timeout)));
  }

  TestRecords withdraw(String op, long generation, String nonce, String claim) {
    return add(new Withdraw(op, generation, nonce, claim, "any", tick()));
  }

  TestRecords timeout(String op, long generation, String nonce, String deadline) {
    return add(new Timeout(op, generation, nonce, deadline, Optional.empty(), tick()));
  }

  TestRecords force(String op, long generation, String nonce) {
    return add(
        new Force(
            op,
            generation,
            nonce,
            "operator",
            Optional.of("because"),
            Optional.empty(),
            Optional.empty(),
            tick()));
  }

  TestRecords abort(String op, long generation, String nonce) {
    return add(new Abort(op, generation, nonce, "operator", Optional.of("enough"), tick()));
  }

  TestRecords removed(String op, long generation, String nonce, boolean rotated) {
    return add(new Removed(op, generation, nonce, rotated, tick()));
  }

  TestRecords add(SyncRecord record) {
    point.accept(record);
    return this;
  }

  Moment tick() {
    seconds++;
    return now();
  }

  private Arrive arrival(
      String op, long generation, String agent, ExpectedSpec view, Optional<Duration> timeout) {
    return new Arrive(
        op,
        generation,
        agent,
        Optional.of("s-" + agent),
        view,
        timeout,
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN,
        tick());
  }

  /** Returns a call of an agent in no run. */
  static JoinRequest call(String agent, long received, Optional<Spec> view, Moment began) {
    return new JoinRequest(
        "p",
        "there",
        agent,
        Optional.of("s-" + agent),
        new SinceAgentBegan(began, received, false),
        view,
        Optional.empty(),
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN);
  }

  static Arrive arrival(Step<SyncResult> step) {
    return (Arrive) ((Step.Append<SyncResult>) step).record();
  }

  static SyncResult done(Step<SyncResult> step) {
    return ((Step.Done<SyncResult>) step).result();
  }
}
