package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which arrivals a process has to check, and what their withdrawal means. */
class DeadWaitersTest {

  private static final Spec TEAM = spec("a", "b", "c");

  private final TestRecords journal = new TestRecords();

  @Test
  void sp26_theWaitersOfOtherProcessesAreListedOldestFirst() {
    Arrive b = waits("b", "second-1");
    Arrive a = waits("a", "first-1");

    assertThat(view().others()).containsExactly(b, a);
  }

  @Test
  void sp26_aProcessDoesNotCheckItself_evenInAnotherSession() {
    add("a", "own-7", Optional.of("expired"), 1);

    assertThat(view().others()).isEmpty();
  }

  @Test
  void sp26_anArrivalFromArriveIsNotChecked() {
    arrives("a", "other-1");

    assertThat(view().others()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "9, 0, true",
    "9, 9, true",
    "8, 0, false", // as old as the limit
    "9, 10, false", // older than the process
    "11, 0, true" // written after the clock was read
  })
  void sp26_onlyASignWithinTheLimitAndSinceTheStartIsRecent(int sign, int start, boolean recent) {
    assertThat(DeadWaiters.isRecent(at(sign), at(start), at(10), Duration.ofSeconds(2)))
        .isEqualTo(recent);
  }

  @Test
  void sp26_aSignFromAnotherBootIsNotRecent() {
    Moment sign = new Moment(at(10).wall(), Optional.of(new Domain("other", Optional.empty())), 0);

    assertThat(DeadWaiters.isRecent(sign, at(0), at(10), Duration.ofSeconds(2))).isFalse();
  }

  @Test
  void sp26_arrivalsBeforeTheStartNeedASignOfLife() {
    waits("a", "first-1");
    waits("b", "second-1");

    assertThat(view().allPrecede(at(3), at(10))).isTrue();
  }

  @Test
  void sp26_aWaiterSinceTheStartIsASignOfLife() {
    waits("a", "first-1");
    waits("b", "second-1");

    assertThat(view().allPrecede(at(2), at(10))).isFalse();
  }

  @Test
  void sp26_anArriveSinceTheStartIsNoSignOfLife() {
    waits("a", "first-1");
    arrives("b", "second-1");

    assertThat(view().allPrecede(at(2), at(10))).isTrue();
  }

  @Test
  void sp26_anOwnWaiterIsASignOfLife() {
    waits("a", "first-1");
    waits("b", "own-1");

    assertThat(view().allPrecede(at(3), at(10))).isFalse();
  }

  @Test
  void sp26_withoutAWaiter_noSignOfLifeIsNeeded() {
    arrives("a", "first-1");

    assertThat(view().allPrecede(at(3), at(10))).isFalse();
  }

  @Test
  void sp05_aWaiterIsANamesake_evenAfterAnArriveUnderItsName() {
    Arrive waiter = waits("a", "first-1");
    waits("b", "second-1");
    arrives("a", "third-1");

    assertThat(view().namesakesOf("a")).containsExactly(waiter);
  }

  @Test
  void sp05_neitherAnArriveNorAnotherThreadIsANamesake() {
    arrives("a", "first-1");
    waits("a", "own-1");

    assertThat(view().namesakesOf("a")).isEmpty();
  }

  @Test
  void sp05_onlyAnEarlierNamesakeComesBeforeAnArrival() {
    Arrive earlier = waits("a", "first-1");
    Arrive own = waits("a", "own-1");
    waits("a", "third-1");

    assertThat(view().namesakesBefore(own)).containsExactly(earlier);
  }

  @Test
  void sp05_aLaterNamesakeOverridesTheOwnArrival() {
    waits("a", "own-1");
    Arrive later = waits("a", "other-1");

    assertThat(view().overriding("a")).contains(later);
  }

  @Test
  void sp05_anEarlierNamesakeDoesNotOverride() {
    waits("a", "other-1");
    waits("a", "own-1");

    assertThat(view().overriding("a")).isEmpty();
  }

  @Test
  void sp26_aWithdrawnWaiterIsMissing() {
    Arrive dead = waits("a", "first-1");
    waits("b", "second-1");
    withdraw(dead);

    assertThat(journal.generation(1).missing()).containsExactly("a", "c");
    assertThat(journal.generation(1).hasDiedOut()).isFalse();
  }

  @Test
  void sp26_anObserverFollowsAGenerationThatHasDiedOut() {
    Arrive dead = waits("a", "first-1");
    var waiting = (Step.Wait<Optional<SyncResult>>) next(WatchOperation.of("p", "there", 0));
    withdraw(dead);
    waiting = (Step.Wait<Optional<SyncResult>>) next(waiting.then());
    add("a", "next-1", Optional.of("next"), 2);
    journal.force("force", 2, "next-1");

    assertThat(outcome(waiting.then()).generation()).isEqualTo(2);
  }

  @Test
  void sp26_anObserverThatComesAfterTheDeathWaitsForTheNextGeneration() {
    withdraw(waits("a", "first-1"));

    var waiting = (Step.Wait<Optional<SyncResult>>) next(WatchOperation.of("p", "there", 0));

    assertThat(((WatchOperation) waiting.then()).waitsFor()).isEqualTo(2);
  }

  @Test
  void sp26_anObserverOfANamedGenerationLearnsThatItHasDiedOut() {
    withdraw(waits("a", "first-1"));

    assertThat(outcome(WatchOperation.of("p", "there", 1)).reason())
        .contains("the last waiting agent has died");
  }

  @Test
  void sp26_anObserverDoesNotFollowIfTheLastWaiterHasGivenUp() {
    Arrive dead = waits("a", "first-1");
    waits("b", "second-1");
    withdraw(dead);
    journal.withdraw("second-2", 1, "first-1", "second-1");

    assertThat(outcome(WatchOperation.of("p", "there", 0)).outcome())
        .isEqualTo(SyncOutcome.ABORTED);
  }

  private Step<Optional<SyncResult>> next(Operation<Optional<SyncResult>> watch) {
    return watch.next(journal.point(), journal.now(), "unused");
  }

  private SyncResult outcome(Operation<Optional<SyncResult>> watch) {
    return ((Step.Done<Optional<SyncResult>>) next(watch)).result().orElseThrow();
  }

  private DeadWaiters view() {
    return DeadWaiters.of(journal.generation(1), "own-0").orElseThrow();
  }

  private void withdraw(Arrive dead) {
    journal.add(Withdraw.ofDead(journal.generation(1), dead, "own-9", journal.tick()));
  }

  private Arrive waits(String agent, String op) {
    return add(agent, op, Optional.of("session-of-" + op), 1);
  }

  private void arrives(String agent, String op) {
    add(agent, op, Optional.empty(), 1);
  }

  private Arrive add(String agent, String op, Optional<String> session, long generation) {
    Arrive arrival =
        new Arrive(
            op,
            generation,
            agent,
            session,
            ExpectedSpec.of(TEAM),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            session.isPresent(),
            Membership.NONE,
            Caller.UNKNOWN,
            journal.tick());
    journal.add(arrival);
    return arrival;
  }
}
