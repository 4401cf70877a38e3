package io.agentsync.internal.session;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.worker.PendingOperation;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.DeclareOperation;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process at one sync point: the real session and worker, on the thread of the test. */
public final class TestProcess {

  public static final JournalName POINT = new JournalName(Space.of("syncpoints"), "p");
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final long LONG = 4L * 1024 * 1024;

  private final String session;
  public final StoreSession real;
  public final WaitExplainer explainer;
  public final ScriptedNotifier notifier = new ScriptedNotifier();
  private final SyncPointWorker worker;
  private @Nullable PendingOperation<?> newestCall;

  public TestProcess(String session, JournalStore store, TimeSource time) {
    this(session, store, time, Durability.PROCESS, LONG);
  }

  public TestProcess(
      String session,
      JournalStore store,
      TimeSource time,
      Durability durability,
      long longestJournal) {
    this.session = session;
    // Causes are looked for in an empty store, so that no other thread meets the faults of a test.
    JournalStore empty = Engines.open("memory://unexplained", Durability.PROCESS);
    this.explainer = new WaitExplainer(empty, time, (_, _) -> false);
    SessionLimits usual = SessionLimits.standard();
    SessionLimits limits =
        new SessionLimits(
            longestJournal,
            16 * longestJournal,
            usual.longestAgentJournal(),
            usual.betweenSweeps());
    this.real =
        new StoreSession(
            named(store, durability), time, Ticker.SYSTEM, time.now(), limits, explainer);
    this.worker = real.workers.enter(POINT);
  }

  /** Returns the store with a session that has the name of this process, and leaves no trace. */
  private JournalStore named(JournalStore store, Durability durability) {
    return proxy(
        JournalStore.class,
        (self, method, arguments) -> {
          try {
            return switch (method.getName()) {
              case "openSession" -> proxy(JournalStore.Session.class, (any, id, none) -> session);
              case "durability" -> durability;
              case "withShortTimeout" -> store;
              case "notifier" -> {
                notifier.awaited = (Supplier<?>) arguments[1];
                yield notifier;
              }
              default -> method.invoke(store, arguments);
            };
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  static <T> T proxy(Class<T> type, InvocationHandler answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
  }

  /** Lets an agent arrive and wait for others. */
  public RecordingSink<SyncResult> call(String agent, String... others) {
    RecordingSink<SyncResult> recorded = enqueue(agent, others);
    worker.runQueued();
    return recorded;
  }

  /** Queues the arrival of an agent for the next turn. */
  public RecordingSink<SyncResult> enqueue(String agent, String... others) {
    return enqueue(request(agent, view(agent, others), Optional.empty(), Optional.empty()));
  }

  /** As {@link #enqueue}, with a payload. */
  public RecordingSink<SyncResult> enqueueWithPayload(
      Object payload, String agent, String... others) {
    return enqueue(
        request(
            agent, view(agent, others), Optional.empty(), SyncRecordCodec.payload(agent, payload)));
  }

  /** Lets an agent arrive that accepts any spec. */
  public RecordingSink<SyncResult> join(String agent) {
    RecordingSink<SyncResult> recorded =
        enqueue(request(agent, Optional.empty(), Optional.empty(), Optional.empty()));
    worker.runQueued();
    return recorded;
  }

  public void cancelNewestCall() {
    worker.cancel(Objects.requireNonNull(newestCall));
  }

  /** Forces the generation; the result is whether this call ended it. */
  public RecordingSink<Boolean> force() {
    RecordingSink<Boolean> recorded = new RecordingSink<>(effective -> {});
    PendingOperation.Sink<RepairReport> sink =
        new PendingOperation.Sink<>() {
          @Override
          public void done(RepairReport report) {
            recorded.done(report.effective());
          }

          @Override
          public void failed(AgentSyncException failure) {
            recorded.failed(failure);
          }
        };
    RepairOperation force =
        RepairOperation.of("p", "memory", new SyncRepair.Force(Optional.empty()), session);
    worker.submit(new PendingOperation<>(force, sink));
    return recorded;
  }

  public void declare(String... agents) {
    Spec spec = new Spec(Set.of(agents), CompletionRule.ALL, TIMEOUT);
    run(new DeclareOperation("p", "store", spec, false, Optional.empty())).result();
  }

  public <T> RecordingSink<T> run(Operation<T> operation) {
    RecordingSink<T> sink = new RecordingSink<>(result -> {});
    worker.submit(new PendingOperation<>(operation, sink));
    return sink;
  }

  /** Looks for changes, as the notification thread does. */
  public void poll() {
    worker.poll();
  }

  /** Reads after a notification. */
  public void receiveNotification() {
    worker.notified();
  }

  /** Removes the sync point, as a cleanup does. */
  public boolean remove() {
    return worker.remove(newest -> true, Duration.ZERO);
  }

  public SyncPointWorker worker() {
    return worker;
  }

  /** Returns the sessions that were notified. */
  public Set<String> notified() {
    return Set.copyOf(notifier.notified);
  }

  /** Returns the future of an agent that has not arrived yet. */
  public SyncFuture future(String agent, String... others) {
    StoreHandle owner =
        new StoreHandle(real.context.store(), real.time(), Duration.ZERO, Optional.empty(), true);
    return real.newFuture(
        worker,
        owner,
        agent,
        view(agent, others),
        SyncOptions.none(),
        Optional.empty(),
        Thread.currentThread());
  }

  private static Optional<Spec> view(String agent, String... others) {
    Set<String> agents = new HashSet<>(Set.of(others));
    agents.add(agent);
    return Optional.of(Spec.viewOf(agent, agents, CompletionRule.ALL, TIMEOUT));
  }

  /** As {@link #call}, with a timeout. */
  public RecordingSink<SyncResult> callFor(Duration timeout, String agent, String... others) {
    RecordingSink<SyncResult> recorded =
        enqueue(request(agent, view(agent, others), Optional.of(timeout), Optional.empty()));
    worker.runQueued();
    return recorded;
  }

  /** As {@link #call}, of an agent that continues with some of the others at the deadline. */
  public RecordingSink<SyncResult> callAtLeast(int least, String agent, String... others) {
    RecordingSink<SyncResult> recorded =
        enqueue(
            request(
                agent,
                view(agent, others),
                Optional.empty(),
                Optional.of(least),
                Optional.empty()));
    worker.runQueued();
    return recorded;
  }

  private JoinRequest request(
      String agent,
      Optional<Spec> view,
      Optional<Duration> timeout,
      Optional<StoredPayload> payload) {
    return request(agent, view, timeout, Optional.empty(), payload);
  }

  private JoinRequest request(
      String agent,
      Optional<Spec> view,
      Optional<Duration> timeout,
      Optional<Integer> least,
      Optional<StoredPayload> payload) {
    DeliveredOutcomes.Told told = real.delivered.of(POINT, agent);
    return new JoinRequest(
        "p",
        "memory",
        agent,
        Optional.of(session),
        told.lookback(SyncOptions.none()),
        view,
        timeout,
        least,
        ArrivalStatus.OK,
        payload,
        false,
        Membership.NONE,
        Caller.UNKNOWN);
  }

  private RecordingSink<SyncResult> enqueue(JoinRequest request) {
    RecordingSink<SyncResult> sink =
        new RecordingSink<>(result ->
            real.delivered
                .of(POINT, request.agent())
                .tell(result.outcome().ofGeneration() ? result.generation() : 0));
    newestCall = new PendingOperation<>(new FindGeneration(request), sink);
    worker.enqueue(newestCall);
    return sink;
  }

  /** Notes which sessions are notified, and does something when a thread begins to listen. */
  public static final class ScriptedNotifier implements Notifier {
    final List<String> notified = new CopyOnWriteArrayList<>();
    Supplier<Set<JournalName>> answer = Set::of;
    public Supplier<?> awaited = List::of;

    @Override
    public void notifySessions(Set<String> sessions, JournalName journal) {
      notified.addAll(sessions);
    }

    @Override
    public void watch(Space space) {}

    @Override
    public Set<JournalName> await(Duration maxWait) {
      return answer.get();
    }

    @Override
    public void wake() {}

    @Override
    public void close() {}
  }
}
