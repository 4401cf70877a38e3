package io.agentsync.barriers;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.Eventually;
import io.agentsync.testing.Machines;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On a server, a new process is held until the waiting processes prove to be alive or dead. */
@Tag("needs-time")
class SignOfLifeTest {

  private static final Set<String> PAIR = Set.of("a", "b");
  private static final Set<String> THREE = Set.of("a", "b", "c");
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final SyncOptions BRIEFLY =
      SyncOptions.builder().timeout(Duration.ofSeconds(1)).build();

  private final Machines machines = new Machines();
  private final Machines.Machine machine = machines.machine(Duration.ZERO);
  private final AgentSynchronizer observer = machine.process();

  @AfterEach
  void close() {
    machines.close();
  }

  @Test
  void sp26_aRunningWaiterAnswers() throws Exception {
    var waiting = call(machine.process(), "a", PAIR);
    awaitArrivalOf("a");

    assertThat(later().meet("p", "b", PAIR).success()).isTrue();
    assertThat(waiting.get(1, MINUTES).success()).isTrue();
  }

  @Test
  void sp26_aHeldCallFailsAtItsOwnTimeout_andSaysWhy() throws Exception {
    killedWhileWaiting("a", PAIR, Optional.empty());

    SyncResult result = later().meet("p", "b", PAIR, BRIEFLY);

    assertThat(result.outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
    assertThat(result.reason()).contains("a has given no sign of life");
    assertThat(result.cause().map(Cause::kind)).contains(CauseKind.SILENT);
    assertThat(observer.getSyncStatus("p").arrived()).containsExactly("a");
  }

  @Test
  void sp26_theRetryOfAHeldCallIsForTheSameGeneration() throws Exception {
    killedWhileWaiting("a", PAIR, Optional.empty());
    AgentSynchronizer process = later();
    process.meet("p", "b", PAIR, BRIEFLY);
    observer.forceCompleteSync("p");

    SyncResult retry = process.meet("p", "b", PAIR, BRIEFLY);

    assertThat(retry.generation()).isEqualTo(1);
    assertThat(retry.outcome()).isEqualTo(SyncOutcome.FORCED);
  }

  @Test
  void sp26_aHeldArriveFailsAtItsTimeout() {
    killedWhileWaiting("a", PAIR, Optional.empty());
    AgentSynchronizer process = later();

    assertThatThrownBy(() -> process.arrive("p", "b", PAIR, BRIEFLY))
        .hasMessageContaining("a has given no sign of life");
  }

  @Test
  void sp26_aHeldCallArrivesOnceTheSessionHasExpired() throws Exception {
    Session killed = killedWhileWaiting("a", PAIR, Optional.empty());
    var b = call(later(), "b", PAIR);
    var a = call(later(), "a", PAIR);
    assertWaits(b);

    expire(killed);

    assertThat(b.get(1, MINUTES).generation()).isEqualTo(2);
    assertThat(a.get(1, MINUTES).payloads()).isEqualTo(Map.of("a", "a", "b", "b"));
  }

  @Test
  void sp26_aHeldCallThatIsCanceledNeverArrives() throws Exception {
    Session killed = killedWhileWaiting("a", PAIR, Optional.empty());
    AgentSynchronizer process = later();
    var held = call(process, "b", PAIR);
    assertWaits(held);

    held.cancel(true);
    expire(killed);

    assertThat(process.meet("p", "a", PAIR, BRIEFLY).missing()).containsExactly("b");
  }

  @Test
  void sp26_anOverdueMinimumIsNotForcedOnArrivalsInDoubt() throws Exception {
    killedWhileWaiting("a", THREE, Optional.of(2));
    killedWhileWaiting("b", THREE, Optional.of(2));
    machines.pass(LONG.plusMinutes(1));

    SyncResult result = later().meet("p", "c", THREE, BRIEFLY);

    assertThat(result.reason())
        .hasValueSatisfying(it -> assertThat(it).contains("no sign of life"));
    assertThat(observer.getSyncStatus("p").outcome()).isEmpty();
  }

  @Test
  void sp26_anObserverFollowsToTheRestartedTeam() throws Exception {
    Session killed = killedWhileWaiting("a", PAIR, Optional.empty());
    CompletableFuture<SyncResult> seen = new CompletableFuture<>();
    Thread watching = new Thread(() -> watch(seen));
    watching.start();
    assertWaits(seen);

    expire(killed);
    var _ = call(later(), "a", PAIR);
    later().meet("p", "b", PAIR);

    assertThat(seen.get(1, MINUTES).generation()).isEqualTo(2);
    watching.join();
  }

  @Test
  void sp05_aNamesakeThatAnswersRefusesTheCall() {
    var waiting = call(machine.process(), "a", PAIR);
    awaitArrivalOf("a");
    AgentSynchronizer second = later();

    assertThatThrownBy(() -> second.meet("p", "a", PAIR))
        .isInstanceOf(AgentConflictException.class)
        .hasMessageContaining("Another process has arrived at p as agent \"a\"");
    assertThat(waiting).isNotDone();
  }

  private void watch(CompletableFuture<SyncResult> seen) {
    try {
      seen.complete(observer.awaitSyncPoint("p"));
    } catch (InterruptedException | RuntimeException e) {
      seen.completeExceptionally(e);
    }
  }

  private void awaitArrivalOf(String agent) {
    Eventually.until(() ->
        observer.syncPointIds().contains("p")
            && observer.getSyncStatus("p").arrived().contains(agent));
  }

  /** Starts a process some time after everything that has happened so far. */
  private AgentSynchronizer later() {
    machines.pass(Duration.ofSeconds(2));
    return machine.process();
  }

  private static CompletableFuture<SyncResult> call(
      AgentSynchronizer process, String agent, Set<String> team) {
    return process.joinOrCreateSyncPoint(
        "p", agent, team, SyncOptions.builder().timeout(LONG).payload(agent).build());
  }

  private static void assertWaits(CompletableFuture<SyncResult> call) {
    assertThatThrownBy(() -> call.get(200, MILLISECONDS)).isInstanceOf(TimeoutException.class);
  }

  /** Leaves an arrival whose session looks alive, but never answers. */
  private Session killedWhileWaiting(String agent, Set<String> team, Optional<Integer> atLeast) {
    ScopeContext context = Contexts.of(observer);
    Session session = context.store().openSession(context.time().now());
    Operation<Boolean> arrive =
        (point, now, op) ->
            new Step.Append<>(
                new Arrive(
                    session.id() + "-1",
                    1,
                    agent,
                    Optional.of(session.id()),
                    new ExpectedSpec(
                        Optional.of(new Spec(team, CompletionRule.ALL, LONG)), Optional.empty()),
                    Optional.empty(),
                    atLeast,
                    ArrivalStatus.OK,
                    Optional.empty(),
                    true,
                    Membership.NONE,
                    Caller.UNKNOWN,
                    now),
                (after, then, next) -> new Step.Done<>(true));
    context.session().run(context.point("p"), arrive);
    return session;
  }

  private void expire(Session session) {
    session.end(machine.now());
  }
}
