package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.internal.directory.FlakyDisk;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets a fault or a cleanup come between any two store calls of a large delivery (G-17). */
@Timeout(180)
@Tag("needs-time")
class LargeResultFaultsTest {

  private static final Scope JOB = Scope.ofJob("j");
  private static final Space RESULTS = new Space(ResultValues.KIND, JOB.run());
  private static final JournalName GATHER = SyncSpaces.gathers(JOB).journal("g");

  /** Takes two appends. */
  private static final String BOOK = "a line\n".repeat(80_000);

  @TempDir Path directory;

  enum Fault {
    UNREACHABLE,
    REPLY_LOST,
    DISK_FULL,
    KILLED
  }

  /** Lets one call of a store or its journals go wrong. */
  private static final class Faulty {
    private static final Set<String> REQUESTS =
        Set.of(
            "create", "createNew", "open", "tombstone", "read", "append", "appendAndRead", "lock");

    private final Fault fault;
    private final AtomicInteger left;
    private final Thread caller = Thread.currentThread();
    private volatile boolean over;

    Faulty(Fault fault, int call) {
      this.fault = fault;
      this.left = new AtomicInteger(call);
    }

    boolean hasStruck() {
      return left.get() <= 0;
    }

    <T> T wrap(Class<T> type, T target) {
      return type.cast(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (proxy, method, arguments) -> call(target, method, arguments)));
    }

    private Object call(Object target, Method method, Object[] arguments) throws Throwable {
      if (over || !REQUESTS.contains(method.getName()) || !caller.equals(Thread.currentThread())) {
        return invoke(target, method, arguments);
      }
      int distance = left.decrementAndGet();
      if (distance > 0 || (distance < 0 && fault != Fault.KILLED)) {
        return invoke(target, method, arguments);
      }
      if (fault == Fault.REPLY_LOST && !method.getName().matches("read|lock")) {
        // The interface promises that a failed read has not moved on.
        if (target instanceof Journal journal) {
          journal.append(records(arguments));
        } else if (invoke(target, method, arguments) instanceof Journal opened) {
          opened.close();
        }
      } else if (distance == 0
          && fault != Fault.UNREACHABLE
          && method.getName().startsWith("append")) {
        List<byte[]> records = records(arguments);
        ((Journal) target).append(records.subList(0, records.size() / 2));
      }
      throw switch (fault) {
        case UNREACHABLE, REPLY_LOST -> new StoreUnreachableException("here", "is cut off", null);
        case DISK_FULL -> new StoreException("here", "is full", new IOException("No space left"));
        case KILLED -> new StoreException("here", "is gone for this process", null);
      };
    }

    @SuppressWarnings("unchecked") // The argument of an append.
    private static List<byte[]> records(Object[] arguments) {
      return (List<byte[]>) arguments[0];
    }

    private Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
      try {
        return wrapped(method.invoke(target, arguments));
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    private Object wrapped(Object result) {
      if (result instanceof Journal journal) {
        return wrap(Journal.class, journal);
      }
      return result instanceof Optional<?> found ? found.map(this::wrapped) : result;
    }
  }

  @ParameterizedTest
  @EnumSource
  void g17_afterAFaultAtAnyCallAResultIsWholeOrAbsent_andExpires(Fault fault) {
    boolean struck = true;
    int call = 0;
    while (struck) {
      try (JobProcesses jobs = new JobProcesses(directory.resolve("s" + ++call))) {
        Faulty faulty = new Faulty(fault, call);
        boolean acknowledged;
        try (AgentSynchronizer worker =
            jobs.open(faulty.wrap(JournalStore.class, jobs.store), JOB, any -> {})) {
          acknowledged = tryToDeliver(worker);
          struck = faulty.hasStruck();
          faulty.over = true;
        }

        assertThat(acknowledged || (struck && fault == Fault.KILLED)).as("call %d", call).isTrue();
        assertThat(isStored(jobs.in("j")) || !acknowledged).as("call %d", call).isTrue();
        if (fault == Fault.DISK_FULL) {
          assertThat(jobs.store.list(RESULTS)).as("call %d", call).hasSize(1);
        }
        jobs.time.advance(Duration.ofHours(1));
        expire(jobs.outside(), false);
        assertThat(jobs.store.list(RESULTS)).as("call %d", call).isEmpty();
      }
    }
    assertThat(call).isGreaterThan(5);
  }

  private static boolean tryToDeliver(AgentSynchronizer worker) {
    try {
      return deliver(worker) == Status.RECORDED;
    } catch (StoreException e) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void g17_anAcknowledgedResultSurvivesAPowerCut_evenAfterAFailedFlush(int failedFlushes)
      throws Exception {
    try (FlakyDisk disk = new FlakyDisk(directory.resolve("s"));
        JobProcesses jobs = new JobProcesses(directory.resolve("unused"))) {
      disk.refuse(1, failedFlushes);
      assertThat(deliver(jobs.open(disk.store(), JOB, any -> {}))).isEqualTo(Status.RECORDED);

      JournalStore left = disk.afterPowerCut(directory.resolve("copy"));

      assertThat(isStored(jobs.open(left, JOB, any -> {}))).isTrue();
    }
  }

  /** A late worker does not keep its job from expiring, or the tombstone from being deleted. */
  @Test
  void job08_aJobThatExpiresDuringADeliveryGetsNoReferenceToADeletedResult() throws Exception {
    boolean struck = true;
    for (int call = 1; struck; call++) {
      try (JobProcesses jobs = new JobProcesses(directory.resolve("s" + call))) {
        jobs.complete("j");
        AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
        AgentSynchronizer worker = jobs.in("j", atZero(left, () -> expireWholly(jobs)));
        left.set(call);

        Status status = deliver(worker);

        struck = left.getAndSet(-1) <= 0;
        boolean stored = isStored(jobs.in("j"));
        assertThat(status).as("call %d", call).isIn(Status.LATE, Status.RECORDED);
        assertThat(stored || status == Status.LATE).as("call %d", call).isTrue();
      }
    }
  }

  /** Does to the job what a cleanup does if no process holds its tombstone. */
  private static void expireWholly(JobProcesses jobs) {
    jobs.store.deleteJournals(List.of(GATHER));
    jobs.store.deleteJournals(jobs.store.list(RESULTS));
  }

  @Test
  void job08_aCleanupOfRemainsKeepsAResultThatIsDeliveredMeanwhile() {
    boolean struck = true;
    for (int call = 1; struck; call++) {
      try (JobProcesses jobs = new JobProcesses(directory.resolve("s" + call))) {
        jobs.write(RESULTS.journal("half"), "{\"kind\":\"part\",\"text\":\"x\"}");
        AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
        List<Status> receipts = new ArrayList<>();
        AgentSynchronizer operator =
            jobs.open(Scope.NONE, atZero(left, () -> receipts.add(deliver(jobs.in("j")))));
        left.set(call);

        operator.cleanup(CleanupOptions.COMPLETED);

        struck = left.getAndSet(-1) <= 0;
        assertThat(receipts).isEqualTo(struck ? List.of(Status.RECORDED) : List.of());
        assertThat(isStored(jobs.in("j"))).as("call %d", call).isEqualTo(struck);
      }
    }
  }

  @Test
  void job08_aCleanupDuringADeliveryKeepsTheResult() {
    boolean struck = true;
    for (int call = 1; struck; call++) {
      try (JobProcesses jobs = new JobProcesses(directory.resolve("s" + call))) {
        AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
        AgentSynchronizer operator = jobs.outside();
        AgentSynchronizer worker =
            jobs.in("j", atZero(left, () -> operator.cleanup(CleanupOptions.COMPLETED)));
        left.set(call);

        assertThat(deliver(worker)).isEqualTo(Status.RECORDED);

        struck = left.getAndSet(-1) <= 0;
        assertThat(isStored(jobs.in("j"))).as("call %d", call).isTrue();
      }
    }
  }

  @Test
  void job08_aDryRunNamesAJobWithLargeResults_andDeletesNothing() throws Exception {
    try (JobProcesses jobs = new JobProcesses(directory.resolve("s"))) {
      try (AgentSynchronizer process = jobs.in("j")) {
        deliver(process);
        process.gathers().fail("g", "b", WorkerFailure.reported("no luck"));
        process.gathers().gather("g", "lead", String.class).from("w", "b").awaitOutcome();
      }

      CleanupReport preview = expire(jobs.outside(), true);

      assertThat(isStored(jobs.in("j"))).isTrue();
      assertThat(ofJob(expire(jobs.outside(), false))).isNotEmpty().isEqualTo(ofJob(preview));
      assertThat(jobs.files()).isEmpty();
    }
  }

  @Test
  void job08_aCleanupReportsTheLargeResultsThatAnOlderVersionHasLeft() {
    try (JobProcesses jobs = new JobProcesses(directory.resolve("s"))) {
      jobs.write(RESULTS.journal("left"), "{\"kind\":\"part\",\"text\":\"x\"}");

      CleanupReport preview = expire(jobs.outside(), true);

      assertThat(ofJob(expire(jobs.outside(), false))).hasSize(1).isEqualTo(ofJob(preview));
    }
  }

  private static List<CleanupReport.Item> ofJob(CleanupReport report) {
    return report.removed().stream().filter(it -> it.id().endsWith("j")).toList();
  }

  /** Counts the calls of this thread down, and acts before the one that reaches zero. */
  private static Consumer<String> atZero(AtomicInteger left, Runnable act) {
    Thread caller = Thread.currentThread();
    return call -> {
      if (caller.equals(Thread.currentThread()) && left.decrementAndGet() == 0) {
        act.run();
      }
    };
  }

  private static Status deliver(AgentSynchronizer worker) {
    return worker.gathers().deliver("g", "w", BOOK).status();
  }

  /** Fails if the result is neither whole nor absent. */
  private static boolean isStored(AgentSynchronizer reader) {
    try (reader) {
      var result = InternalAccess.admin(reader).job().results("g").get("w");
      assertThat(result == null || result.orElseThrow().parse().equals(BOOK)).isTrue();
      return result != null;
    }
  }

  private static CleanupReport expire(AgentSynchronizer operator, boolean dryRun) {
    Set<SyncState> ended = Set.of(SyncState.COMPLETED, SyncState.ERROR);
    try (operator) {
      return operator.cleanup(
          new CleanupOptions(
              Duration.ZERO, ended, Optional.empty(), Optional.of(Duration.ZERO), dryRun),
          Duration.ZERO);
    }
  }
}
