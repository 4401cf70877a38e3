package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.support.GenericApplicationContext;

/** What an agent bean does if the store fails before the bean is registered. */
@Timeout(60)
class RegistrationOutageTest {

  private static final List<String> ALL_STAGES = List.of("validate", "setup", "run", "cleanup");

  private final String id = UUID.randomUUID().toString();
  private final StoreException down = new StoreUnreachableException(id, "is down", null);
  private final AgentSynchronizer synchronizer = AgentSynchronizer.open("failing://" + id);
  private final AgentSynchronizer other = AgentSynchronizer.open("memory://" + id);
  private final Member member = new Member(synchronizer);

  // Longer than the test's timeout, so that an agent that does not stop fails the test.
  private final AgentRunner runner = new AgentRunner(List.of(member), Duration.ofHours(1), false);

  @AfterEach
  void close() throws InterruptedException {
    FailingEngine.ERROR.set(null);
    runner.close();
    synchronizer.close();
    other.close();
  }

  @Test
  void anAgentGoesThroughItsStagesOnce_whenTheStoreIsBack() throws Exception {
    startDuring(down);
    awaitReason("is down");

    FailingEngine.ERROR.set(null);

    member.ended.await();
    assertThat(member.stages).isEqualTo(ALL_STAGES);
  }

  @Test
  void theHealthForgetsTheOutageOnceTheAgentIsRegistered() throws Exception {
    startDuring(down);
    awaitReason("is down");

    FailingEngine.ERROR.set(null);

    member.ended.await();
    assertThat(runner.notRunning(other.registry())).isEmpty();
  }

  @Test
  void anOutageDoesNotEndTheWaitForAName() throws Exception {
    try (Agent holder = other.agent("a").join()) {
      start();
      awaitReason(holder.name());
      FailingEngine.ERROR.set(down);
      member.attempts.drainPermits();
      member.attempts.acquire(2);
      FailingEngine.ERROR.set(null);
    }

    member.ended.await();
    assertThat(member.stages).isEqualTo(ALL_STAGES);
  }

  @Test
  void anErrorThatCannotPassIsNotRetried() throws Exception {
    startDuring(new StoreException(id, "has refused the password", null));

    member.ended.await();

    assertThat(member.stages).containsExactly("validate", "cleanup");
  }

  @Test
  void aStoreErrorFromRunIsNotRetried() throws Exception {
    member.work =
        () -> {
          throw down;
        };
    start();
    member.ended.await();
    member.attempts.drainPermits();

    assertThat(member.attempts.tryAcquire(1500, TimeUnit.MILLISECONDS)).isFalse();
  }

  @Test
  void aShutdownEndsTheRetries() throws Exception {
    startDuring(down);
    member.attempts.acquire(2);

    runner.close();

    assertThat(member.stages).containsExactly("validate", "cleanup");
  }

  @Test
  void withoutTheStarter_waitingForANameStillThrowsInAnOutage() {
    FailingEngine.ERROR.set(down);
    member.waitForName(refusal -> {});

    assertThatThrownBy(member::execute).isSameAs(down);
  }

  private void startDuring(StoreException error) {
    FailingEngine.ERROR.set(error);
    start();
  }

  private void start() {
    runner.onApplicationEvent(
        new ApplicationReadyEvent(
            new SpringApplication(),
            new String[0],
            new GenericApplicationContext(),
            Duration.ZERO));
  }

  private void awaitReason(String text) throws InterruptedException {
    while (!runner.notRunning(other.registry()).getOrDefault("a", "").contains(text)) {
      Thread.sleep(5);
    }
  }

  private static final class Member extends SynchronizedAgent {
    final List<String> stages = new CopyOnWriteArrayList<>();
    final Semaphore attempts = new Semaphore(0);
    final CountDownLatch ended = new CountDownLatch(1);
    Runnable work = () -> {};

    Member(AgentSynchronizer synchronizer) {
      super("a", synchronizer);
    }

    /** Each attempt to register asks for the capabilities. */
    @Override
    protected Set<String> syncCapabilities() {
      attempts.release();
      return Set.of();
    }

    @Override
    protected boolean validateConfig() {
      stages.add("validate");
      return true;
    }

    @Override
    protected void setup() {
      stages.add("setup");
    }

    @Override
    protected Map<String, Object> run() {
      stages.add("run");
      work.run();
      return Map.of();
    }

    @Override
    protected void cleanup() {
      stages.add("cleanup");
      ended.countDown();
    }
  }
}
