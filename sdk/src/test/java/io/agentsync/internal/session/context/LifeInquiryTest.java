package io.agentsync.internal.session.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.engine.ExpiringSessions;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.StoreUnreachableException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a hold may end (SP-26). The test runs each round of the inquiry itself. */
class LifeInquiryTest {

  private static final Duration LIMIT = Duration.ofSeconds(14);

  private final ManualClock time = new ManualClock("boot");
  private final JournalStore store = new ScriptedStore().plain();
  private final Session one = store.openSession(time.now());
  private final Session other = store.openSession(time.now());
  private final LifeInquiry inquiry = askBoth();
  private long nanos;
  private boolean extraTime;
  private boolean down;

  @Test
  void sp26_aClosedSessionDoesNotAnswerForAnother() {
    inquiry.round();
    one.close();
    inquiry.round();

    assertThat(inquiry.isAnswered()).isFalse();
  }

  @Test
  void sp26_nobodyWaitsForAClosedSessionToExpire() {
    one.close();
    other.end(time.now());
    inquiry.round();

    assertThat(inquiry.isAnswered()).isTrue();
  }

  @Test
  void sp26_aSurvivorCanAnswerAfterAnotherSessionHasClosed() {
    one.close();
    inquiry.round();
    answer(other);
    inquiry.round();

    assertThat(inquiry.isAnswered()).isTrue();
  }

  @Test
  void sp26_withoutExtraTime_theLimitCountsFromTheBeginning() {
    roundAt(0);
    roundAt(10);

    assertThat(inquiry.timeLeft()).isEqualTo(LIMIT.minusSeconds(10));
  }

  @Test
  void sp26_theLimitCountsFromTheEndOfTheExtraTime_evenIfThatBeginsLater() {
    roundAt(0);
    extraTime = true;
    roundAt(5);
    roundAt(15);
    extraTime = false;
    roundAt(16);

    assertThat(inquiry.timeLeft()).isEqualTo(LIMIT.minusSeconds(1));
  }

  @Test
  void sp26_anAnswerDuringTheExtraTimeCountsImmediately() {
    extraTime = true;
    roundAt(0);
    answer(one);
    roundAt(1);

    assertThat(inquiry.isAnswered()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"true, 14", "false, -7"})
  void sp26_afterALongOutageOnlyARestartPostponesTheLimit(boolean restarted, int secondsLeft) {
    roundAt(0);
    down = true;
    roundAt(20);
    assertThat(inquiry.timeLeft()).isPositive();

    down = false;
    extraTime = restarted;
    roundAt(21);

    assertThat(inquiry.timeLeft()).isEqualTo(Duration.ofSeconds(secondsLeft));
  }

  private boolean hasExtraTime() {
    if (down) {
      throw new StoreUnreachableException("the store", "it is not responding", null);
    }
    return extraTime;
  }

  private void roundAt(int second) {
    nanos = Duration.ofSeconds(second).toNanos();
    inquiry.round();
  }

  private static void answer(Session session) {
    session.note(new TreeMap<>(Map.of(0, new byte[] {1})));
  }

  private LifeInquiry askBoth() {
    JournalStore server =
        (JournalStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JournalStore.class, ExpiringSessions.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "withShortTimeout" -> proxy;
                      case "anyHasExtraTime" -> hasExtraTime();
                      default -> method.invoke(store, arguments);
                    });
    SessionContext context =
        SessionContext.of(
            server, store.openSession(time.now()), time, () -> nanos, SessionLimits.standard());
    ScheduledThreadPoolExecutor stopped = new ScheduledThreadPoolExecutor(1, new DiscardPolicy());
    stopped.shutdown();
    return new LifeInquiry(context, new NoPeers(), stopped, Set.of(one.id(), other.id()), LIMIT);
  }

  private static final class NoPeers implements Peers {
    @Override
    public void notifySessions(Set<String> sessions, JournalName journal) {}

    @Override
    public void listenFor(JournalName signal, Runnable listener) {}

    @Override
    public void listenForAgents(Consumer<JournalName> listener) {}
  }
}
