package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.AgentLife;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which missing agents are lost, so that a generation cannot be complete. */
class LostAgentMonitorTest {

  private static final Duration GRACE = Duration.ofSeconds(15);

  private final ManualClock time = new ManualClock("boot");
  private final Map<String, AgentLife> lives = new HashMap<>();
  private final LostAgentMonitor monitor = new LostAgentMonitor((agent, since) -> life(agent));
  private final OperationIds ids = new OperationIds("s");

  @Test
  void sp13_anAgentThatIsGoneForLongerThanTheGraceIsLost() {
    Generation open = waitingFor("b");
    lives.put("b", gone());
    time.advance(GRACE.minusMillis(1));
    assertThat(lost(monitor, open)).isEmpty();

    time.advance(Duration.ofMillis(1));

    assertThat(lost(monitor, open).orElseThrow().agents()).containsExactly("b");
    assertThat(lost(monitor, open).orElseThrow().reason())
        .contains("b is lost", "its process is gone", "1970-01-01T01:00:00Z");
  }

  @Test
  void sp13_withFailFast_anAgentThatHadDiedBeforeIsLost_butNotOneThatHadLeft() {
    Generation open = waitingFor("b", "c");
    lives.put("b", AgentLife.gone(time.now(), false, "its process is gone"));
    lives.put("c", AgentLife.gone(time.now(), false, AgentLife.DEREGISTERED));
    time.advance(GRACE);

    assertThat(monitor.lost(open, GRACE, true, ids, time.now()).orElseThrow().agents())
        .containsExactly("b");
  }

  @Test
  void sp13_anAgentThatHasNotLivedSinceTheOpeningIsNotLost() {
    Generation open = waitingFor("b");
    lives.put("b", AgentLife.gone(time.now(), false, "its process is gone"));
    time.advance(GRACE.multipliedBy(2));

    assertThat(lost(monitor, open)).isEmpty();
  }

  @Test
  void sp13_unregisteredAndLivingAgentsAreNotLost() {
    Generation open = waitingFor("b", "c");
    lives.put("c", AgentLife.alive(true, "was seen just now"));
    time.advance(GRACE.multipliedBy(2));

    assertThat(lost(monitor, open)).isEmpty();
  }

  @Test
  void sp13_anAgentThatIsBackBeforeTheRecordIsWrittenIsNotLost() {
    Generation open = waitingFor("b");
    Deque<AgentLife> answers = new ArrayDeque<>(List.of(gone(), AgentLife.alive(true, "is back")));
    time.advance(GRACE);

    assertThat(lost(new LostAgentMonitor((agent, since) -> answers.remove()), open)).isEmpty();
    assertThat(answers).isEmpty();
  }

  @Test
  void sp13_anAgentThatArrivesAndWithdrawsIsWaitedForAnew() {
    SyncPoint point = waitingPoint("a", "b", "c");
    lives.put("b", gone());
    time.advance(GRACE.dividedBy(2));
    point.accept(StoreContent.arrival("b1", 1, "b", time.now(), "b"));
    point.accept(new Withdraw("w", 1, "a1", "b1", "b", time.now()));
    Generation open = point.open().orElseThrow();
    time.advance(GRACE.minusMillis(1));
    assertThat(lost(monitor, open)).isEmpty();

    time.advance(Duration.ofMillis(1));
    assertThat(lost(monitor, open)).isPresent();
  }

  @Test
  void sp13_fiftyMissingAgentsAreReadAtATime() {
    String[] missing = IntStream.range(0, 120).mapToObj(i -> "m" + i).toArray(String[]::new);
    Generation open = waitingFor(missing);
    lives.put("m99", gone());
    time.advance(GRACE);
    List<String> asked = new ArrayList<>();
    LostAgentMonitor asks =
        new LostAgentMonitor(
            (agent, since) -> {
              asked.add(agent);
              return life(agent);
            });

    assertThat(lost(asks, open)).isEmpty();
    assertThat(lost(asks, open)).isEmpty();
    assertThat(asked).hasSize(100).doesNotHaveDuplicates();
    assertThat(lost(asks, open).orElseThrow().agents()).containsExactly("m99");
  }

  @Test
  void sp13_anUnreadableRegistryProvesNothing() {
    LostAgentMonitor blind =
        new LostAgentMonitor(
            (agent, since) -> {
              throw new StoreException("there", "cannot be read", null);
            });

    assertThat(blind.lost(waitingFor("b"), Duration.ZERO, false, ids, time.now())).isEmpty();
  }

  @Test
  void sp13_theRegistryIsReadOnceASecondAtMost() {
    Generation open = waitingFor("b");
    assertThat(monitor.isDue(open, time.now())).isFalse();
    time.advance(Duration.ofSeconds(1));
    assertThat(monitor.isDue(open, time.now())).isTrue();
    time.advance(Duration.ofMillis(999));
    assertThat(monitor.isDue(open, time.now())).isFalse();
    time.advance(Duration.ofMillis(1));
    assertThat(monitor.isDue(open, time.now())).isTrue();
  }

  private AgentLife life(String agent) {
    return lives.getOrDefault(agent, AgentLife.UNREGISTERED);
  }

  private AgentLife gone() {
    return AgentLife.gone(time.now(), true, "its process is gone");
  }

  private Optional<Lost> lost(LostAgentMonitor by, Generation open) {
    return by.lost(open, GRACE, false, ids, time.now());
  }

  private Generation waitingFor(String... missing) {
    String[] required = Stream.concat(Stream.of("a"), Stream.of(missing)).toArray(String[]::new);
    return waitingPoint(required).open().orElseThrow();
  }

  private SyncPoint waitingPoint(String... required) {
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    point.accept(StoreContent.arrival("a1", 1, "a", time.now(), required));
    return point;
  }
}
