package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.job.FanOutLimits;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.JobStatus;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Scope;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fan-out on a server is stopped while it is registering the first of its many workers. */
@Tag("needs-time")
class FanOutRegistrationTest {

  private static final List<Integer> INPUTS =
      IntStream.range(0, 3 * FanOutLimits.PORTION).boxed().toList();

  private final String location = "memory://" + UUID.randomUUID();
  private final JournalStore store = Engines.open(location, Durability.POWER);
  private final AtomicReference<Runnable> whileRegistering = new AtomicReference<>(() -> {});
  private final AgentSynchronizer observer = AgentSynchronizer.open(location);
  private final AgentSynchronizer sync =
      Contexts.synchronizer(
          (JournalStore)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(), new Class<?>[] {JournalStore.class}, this::onServer),
          Scope.NONE,
          () -> new Audience(Optional.of(location), Optional.of(() -> location), true),
          AgentSynchronizer.builder().shutdownGrace(Duration.ofMinutes(1)));
  private final SyncJob job = sync.job("j");
  private final Collection<Integer> ran = new ConcurrentLinkedQueue<>();

  @AfterEach
  void close() {
    job.close();
    sync.close();
    observer.close();
  }

  @Test
  void anInterruptEndsTheRegistrations() {
    interruptFirstRun();

    assertStoppedAfterOnePortion();
  }

  @Test
  void anInterruptedJobIsAbandoned() {
    interruptFirstRun();

    assertThat(observer.job("j").status().orElseThrow().outcome())
        .isEqualTo(JobStatus.Outcome.ABANDONED);
  }

  @Test
  void job09_aBatchThatIsStoppedBeforeItsGatherIsAbandoned() {
    job.agent(WorkerNames.ofBatch("g")).join().close();

    assertThat(observer.job("j").status().orElseThrow().outcome())
        .isEqualTo(JobStatus.Outcome.ABANDONED);
  }

  @Test
  void theNextRunWorksOnEachInputOnce() throws Exception {
    interruptFirstRun();

    assertThat(fanOut(observer.job("j")).await().list()).isEqualTo(INPUTS);
    assertThat(ran).containsExactlyInAnyOrderElementsOf(INPUTS);
  }

  @Test
  void closingTheJobEndsTheRegistrations() {
    whileRegistering.set(job::close);

    assertThatThrownBy(fanOut(job)::await).isInstanceOf(AgentSyncException.class);
    assertStoppedAfterOnePortion();
  }

  @Test
  void cancelingEndsTheRegistrations() throws Exception {
    job.agent("earlier").call(me -> true);
    whileRegistering.set(observer.job("j")::cancel);

    assertThat(fanOut(job).awaitOutcome().canceled()).isTrue();
    assertStoppedAfterOnePortion();
  }

  @Test
  void job11_aDrainEndsTheRegistrations() {
    whileRegistering.set(Contexts.of(sync).handle()::drain);

    assertThatThrownBy(fanOut(job)::await).hasMessageContaining("was stopped");
    assertStoppedAfterOnePortion();
  }

  @Test
  void aNameThatIsTakenReleasesTheEarlierPortions() throws Exception {
    interruptFirstRun();
    AgentSynchronizer other = observer.job("j").synchronizer();
    String last =
        other.gathers().status("g").orElseThrow().point().required().stream()
            .filter(name -> name.startsWith(INPUTS.size() - 1 + "-"))
            .findAny()
            .orElseThrow();
    other.registry().registerAgent(last, "", List.of());

    assertThatThrownBy(fanOut(job)::await).isInstanceOf(AgentConflictException.class);
    assertThat(other.registry().agents()).extracting(AgentInfo::agentId).containsExactly(last);
  }

  private void interruptFirstRun() {
    whileRegistering.set(Thread.currentThread()::interrupt);
    assertThatThrownBy(fanOut(job)::await).isInstanceOf(InterruptedException.class);
  }

  private void assertStoppedAfterOnePortion() {
    SyncJob seen = observer.job("j");
    assertThat(ran).isEmpty();
    assertThat(
            store.list(AgentJournals.of(Contexts.of(seen.synchronizer()).scope(), "any").space()))
        .hasSizeBetween(FanOutLimits.PORTION, 2 * FanOutLimits.PORTION - 1);
    assertThat(seen.synchronizer().registry().agents()).isEmpty();
  }

  private FanOut<Integer, Integer> fanOut(SyncJob in) {
    return in.fanOut(
            "g",
            INPUTS,
            Integer.class,
            (me, input) -> {
              ran.add(input);
              return input;
            })
        .atATime(4);
  }

  private Object onServer(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("createNew") && isOfWorkers(arguments[0])) {
      whileRegistering.getAndSet(() -> {}).run();
    }
    try {
      return switch (method.getName()) {
        // Under its own name, the store would share its session with the observer.
        case "location" -> location + "-remote";
        case "onOneMachine" -> false;
        case "withShortTimeout" -> proxy;
        default -> method.invoke(store, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static boolean isOfWorkers(Object records) {
    return records instanceof Map<?, ?> journals && journals.size() > 1;
  }
}
