package io.agentsync.internal.barrier;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.KeptRounds;
import io.agentsync.internal.session.ArrivalLog.Call;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.session.SyncFuture;
import io.agentsync.internal.session.watch.WaitCauses;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.DeclareOperation;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.syncpoint.WithdrawOperation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Cause;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The calls of agents at the barriers of one scope. This class is thread-safe. */
public final class Barriers {

  private final ScopeContext context;
  private final ExpectedSpecs specs;

  public Barriers(ScopeContext context) {
    this.context = context;
    this.specs = new ExpectedSpecs(context.run(), context.specs());
  }

  public SyncStatus declare(String syncId, Set<String> requiredAgents, SyncOptions options) {
    JournalName point = context.point(syncId);
    Spec spec = specs.declared(requiredAgents, options, context.settings().timeout());
    boolean given = options.timeout().isPresent();
    DeclareOperation declare =
        new DeclareOperation(
            syncId, point.space().in(context.location()), spec, given, Optional.empty());
    return context.session().run(point, declare).inRun(context.run());
  }

  public CompletableFuture<SyncResult> joinAsDeclared(
      String syncId, String agent, SyncOptions options) {
    return join(syncId, agent, options, () -> asDeclared(agent, options));
  }

  public CompletableFuture<SyncResult> join(
      String syncId, String agent, Set<String> agents, SyncOptions options) {
    return join(syncId, agent, options, () -> expecting(agent, agents, options));
  }

  public SyncResult meetAsDeclared(String syncId, String agent, SyncOptions options)
      throws InterruptedException {
    return joinAndWait(
        syncId, agent, options, () -> asDeclared(agent, options), Optional.empty(), call -> {});
  }

  public SyncStatus arrive(String syncId, String agent, Set<String> agents, SyncOptions options) {
    return context
        .arrivals()
        .arrive(
            syncId,
            agent,
            () -> {
              JournalName point = pointFor(syncId, options);
              Optional<Spec> expected = specs.ofArrival(agent, agents, options);
              return context
                  .session()
                  .arrive(context.handle(), point, agent, expected, options)
                  .inRun(context.run());
            });
  }

  public boolean withdraw(String syncId, long generation, String agent) {
    JournalName point = context.point(syncId);
    Names.require("agent ID", agent);
    return context.session().run(point, new WithdrawOperation(generation, agent, false));
  }

  /** Arrives and waits. Passes the call's future to {@code begun} before blocking. */
  public SyncResult meet(
      String syncId,
      String agent,
      Set<String> agents,
      SyncOptions options,
      Consumer<CompletableFuture<SyncResult>> begun)
      throws InterruptedException {
    return joinAndWait(
        syncId, agent, options, () -> expecting(agent, agents, options), Optional.empty(), begun);
  }

  /** Like {@link #meet}, for a round of a phase, which needs no job or run. */
  public SyncResult meetInRound(
      String syncId,
      String agent,
      Set<String> agents,
      PhaseCall call,
      Consumer<CompletableFuture<SyncResult>> begun)
      throws InterruptedException {
    SyncOptions none = SyncOptions.none();
    return joinAndWait(
        syncId,
        agent,
        none,
        () -> Optional.of(specs.of(agent, agents, none, call.timeout())),
        Optional.of(call),
        begun);
  }

  /** Runs a step that prepares an arrival, and records it if the step rejects the arrival. */
  public <T> T prepareArrival(String syncId, String agent, Supplier<T> step) {
    try {
      return step.get();
    } catch (RuntimeException e) {
      context.arrivals().rejectIfInvalid(syncId, agent, e);
      throw e;
    }
  }

  /** Writes a payload that will be read as a type, or refuses it. Empty stands for no payload. */
  public Optional<StoredPayload> written(String agent, Object payload, Class<?> type) {
    return SyncRecordCodec.payload(agent, payload, type);
  }

  /**
   * Waits at a sync point or, if there is none, at the gather with the same ID.
   *
   * @param check may reject an unknown ID before anything is written to the store
   */
  public Optional<SyncResult> watch(
      JournalName point, long generation, Optional<Duration> maxWait, Runnable check)
      throws InterruptedException {
    Optional<SyncResult> seen =
        context
            .waits()
            .watching(
                point.id(),
                () -> {
                  try {
                    check.run();
                    return context.await(point, watching(point, generation), maxWait);
                  } catch (UnknownSyncPointException unknown) {
                    JournalName gather = SyncSpaces.gather(point);
                    boolean hasAttempts = context.scope().isJob();
                    if ((generation > Gather.NUMBER && !hasAttempts)
                        || !SyncSpaces.isUsed(context.store(), gather)) {
                      throw unknown;
                    }
                    long attempt = hasAttempts ? generation : Gather.NUMBER;
                    return context.await(gather, watching(gather, attempt), maxWait);
                  }
                });
    seen.ifPresent(it -> warnOfWaitForItself(point, it));
    return seen;
  }

  /** Only a timeout proves the mistake: until then, another thread may arrive for the agent. */
  private void warnOfWaitForItself(JournalName point, SyncResult result) {
    StoreSession session = context.handle().present().orElse(null);
    Instant ended = result.cause().flatMap(Cause::since).orElse(null);
    if (session == null
        || ended == null
        || result.outcome() != SyncOutcome.TIMED_OUT
        || ended.isBefore(context.time().now().wall().minus(result.waited()))) {
      return;
    }
    for (String agent : result.missing()) {
      if (session.agents().activity().isOwnThread(AgentJournals.at(point, agent))) {
        LoggerFactory.getLogger(WaitCauses.class)
            .warn(
                "Agent {} was waiting for itself: {} needed it, but its thread was in awaitSyncPoint, which only observes. Pass the generation whose outcome it wants, or have it arrive first.",
                agent,
                context.scope().inLog(point.id() + "#" + result.generation()));
      }
    }
  }

  /** Waits for a barrier's generation or, if that dies out, for the next one (SP-26). */
  public Optional<SyncResult> watchFrom(String syncId, long generation, Duration maxWait)
      throws InterruptedException {
    JournalName point = context.point(syncId);
    return context.await(point, watching(point, generation).following(), Optional.of(maxWait));
  }

  private WatchOperation watching(JournalName point, long generation) {
    return WatchOperation.of(point.id(), point.space().in(context.location()), generation);
  }

  private CompletableFuture<SyncResult> join(
      String syncId, String agent, SyncOptions options, Supplier<Optional<Spec>> spec) {
    Supplier<SyncFuture> call =
        () -> {
          JournalName point = pointFor(syncId, options);
          Optional<Spec> expected = spec.get();
          return context.session().join(context.handle(), point, agent, expected, options);
        };
    return context.waits().async(syncId, agent, () -> context.arrivals().join(syncId, agent, call));
  }

  private SyncResult joinAndWait(
      String syncId,
      String agent,
      SyncOptions options,
      Supplier<Optional<Spec>> spec,
      Optional<PhaseCall> phase,
      Consumer<CompletableFuture<SyncResult>> begun)
      throws InterruptedException {
    Call<SyncResult, InterruptedException> call =
        () -> {
          JournalName point = pointFor(syncId, options);
          Optional<Spec> expected = spec.get();
          return context
              .session()
              .joinAndWait(
                  context.handle(), point, agent, expected, options.whileBlocking(), phase, begun);
        };
    return context
        .waits()
        .blocking(syncId, agent, () -> context.arrivals().meet(syncId, agent, call));
  }

  /** Returns the sync point of an arrival, ready for the round that the arrival states. */
  private JournalName pointFor(String syncId, SyncOptions options) {
    JournalName point = context.point(syncId);
    int round = InternalModel.require("options", options).round().orElse(0);
    if (round >= KeptRounds.FIRST_KEPT && context.run().isPresent() && !context.scope().isJob()) {
      // A cleanup leaves the tombstone of a sync point that this process is still using.
      boolean inUse = context.session().workers.all().containsKey(point);
      if (round == KeptRounds.FIRST_KEPT || !inUse) {
        KeptRounds.prepare(context.store(), point, round, point.space().in(context.location()));
      }
    }
    return point;
  }

  private Optional<Spec> expecting(String agent, Set<String> agents, SyncOptions options) {
    return Optional.of(specs.of(agent, agents, options, context.settings().timeout()));
  }

  private Optional<Spec> asDeclared(String agent, SyncOptions options) {
    return specs.ofArrival(agent, Set.of(), options);
  }
}
