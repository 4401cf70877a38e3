package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.KnownCause;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.history.CountedGeneration;
import io.agentsync.internal.history.NotableWaits;
import io.agentsync.internal.history.WaitChains;
import io.agentsync.internal.history.WaitCharges;
import io.agentsync.internal.history.WaitCharges.Roots;
import io.agentsync.internal.history.WaitCharges.Waiter;
import io.agentsync.internal.inspect.WaiterLives.Suspect;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.GivenUpWaits;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.report.ChargedWait.Close;
import io.agentsync.model.report.ChargedWait.Heading;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory.Failed;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Turns waits into {@link ChargedWait}s. It puts a wait aside while it is not known whether all of
 * its waiters were alive. This class is not thread-safe.
 */
final class ChargeCollector {

  /** Bounds the memory. The agents of this many waits are read together. */
  private static final int MOST_ASIDE = 2_000;

  private static final long MOST_CHAIN_BYTES = Runtime.getRuntime().maxMemory() / 4;

  /**
   * One wait, as the statistics count it.
   *
   * @param attempts its one generation, or the attempts at a phase in their order
   * @param failure present if its last attempt has failed
   */
  record JoinedWait(
      ScopedName name,
      List<Generation> attempts,
      CountedGeneration counted,
      Optional<Failed> failure) {

    Generation last() {
      return attempts.getLast();
    }
  }

  private record Uncharged(Heading heading, WaitCharges charges, Roots roots) {}

  private final WaiterLives lives;
  private final Moment now;
  private final Consumer<ChargedWait> results;
  private final WaitChains chains;
  private final List<Uncharged> aside = new ArrayList<>();

  ChargeCollector(WaiterLives lives, Moment now, Consumer<ChargedWait> results) {
    this.lives = lives;
    this.now = now;
    this.results = results;
    this.chains = new WaitChains(MOST_CHAIN_BYTES, results);
  }

  void add(JoinedWait wait) {
    if (wait.counted().standing().calledOff()) {
      return;
    }
    if (wait.last() instanceof Gather) {
      ofGather(wait).ifPresent(results);
      return;
    }
    WaitCharges charges = WaitCharges.of(wait.attempts(), now);
    Roots roots = wait.failure().map(ChargeCollector::roots).orElse(Roots.NONE);
    charges
        .began()
        .map(began -> heading(wait, began, charges.length()))
        .ifPresent(heading -> chargeOrPutAside(new Uncharged(heading, charges, roots)));
  }

  /** Passes on the remaining waits, and returns whether the heap's limit may have cut chains. */
  boolean finish() {
    chargeThoseAside();
    chains.finish();
    return chains.isCut();
  }

  private static Roots roots(Failed failure) {
    return new Roots(failure.charged(), failure.generation().cause().kind() == CauseKind.DEADLOCK);
  }

  private void chargeOrPutAside(Uncharged wait) {
    // The arrivals of the next generation have usually been noted, and settle the matter.
    if (isInDoubt(wait)) {
      aside.add(wait);
    } else {
      charge(wait, waiter -> Optional.empty());
    }
    if (aside.size() >= MOST_ASIDE) {
      chargeThoseAside();
    }
  }

  private boolean isInDoubt(Uncharged wait) {
    return wait.charges.waiters().stream().anyMatch(it -> lives.isInDoubt(wait.heading, it));
  }

  private void chargeThoseAside() {
    List<Suspect> suspects = new ArrayList<>();
    for (Uncharged wait : aside) {
      wait.charges.waiters().forEach(it -> suspects.add(new Suspect(wait.heading, it)));
    }
    lives.prefetch(suspects);
    aside.forEach(wait -> charge(wait, waiter -> lives.killedAfter(wait.heading, waiter)));
    aside.clear();
  }

  private void charge(Uncharged wait, Function<Waiter, Optional<WaitCharges.LastSign>> killed) {
    WaitCharges.Result result = wait.charges.charge(wait.roots, killed);
    chains.add(
        new ChargedWait(wait.heading, result.charges(), result.unattended()),
        wait.charges.origin(),
        wait.roots,
        result.spans(),
        result.blocked());
  }

  /**
   * Only the leads of a gather wait, so a worker costs the time that it has kept them after all
   * others.
   */
  private static Optional<ChargedWait> ofGather(JoinedWait gather) {
    CountedGeneration counted = gather.counted();
    Map<String, Duration> charges = new TreeMap<>();
    counted.straggler().ifPresent(it -> charges.put(it.agent(), it.cost()));
    counted.tasks().forEach(it -> charges.merge(it.worker().id(), it.delay(), Duration::plus));
    Failed failure = gather.failure().orElse(null);
    if (failure != null) {
      // The workers that have kept a gather open need not be those that have failed.
      for (String agent :
          failure.keptOpen().isEmpty() ? failure.charged() : failure.keptOpen().keySet()) {
        charges.merge(agent, failure.costOf(agent), Duration::plus);
      }
    }
    charges.values().removeIf(Duration::isZero);
    Duration length = counted.waited().orElse(Duration.ZERO);
    return counted
        .began()
        .map(began -> heading(gather, began, length))
        .map(heading -> new ChargedWait(heading, charges, Duration.ZERO));
  }

  private static Heading heading(JoinedWait wait, Instant began, Duration length) {
    List<Generation> attempts = wait.attempts();
    Generation generation = wait.last();
    boolean repaired = attempts.stream().anyMatch(NotableWaits::wasRepaired);
    boolean incident = repaired || NotableWaits.hasFailed(generation);
    Optional<CauseKind> cause = wait.failure().map(it -> it.generation().cause().kind());
    Optional<String> reason = Optional.empty();
    // Most waits are never listed, and reading a cause takes time.
    if (incident || NotableWaits.isSlow(length, Duration.ZERO)) {
      for (int i = attempts.size() - 1; i >= 0; i--) {
        Generation attempt = attempts.get(i);
        cause = cause.filter(it -> it != CauseKind.ABORTED).or(() -> causeOf(wait.name(), attempt));
        reason = reason.or(() -> reasonOf(attempt));
      }
    }
    return new Heading(
        wait.name(),
        generation.number(),
        generation.asPhase().map(PhaseAttempt::round),
        began,
        generation.end().map(End::due),
        length,
        generation.end().map(End::outcome),
        close(generation, repaired),
        incident,
        cause,
        reason);
  }

  private static Optional<CauseKind> causeOf(ScopedName name, Generation attempt) {
    return JournalCauses.of(name.id(), attempt)
        .or(() ->
            attempt.givenUp().flatMap(GivenUpWaits::cause).map(it -> KnownCause.of(it).cause()))
        .map(RootCause::kind)
        .filter(it -> it != CauseKind.ABORTED);
  }

  private static Optional<String> reasonOf(Generation attempt) {
    return attempt.excuses().stream()
        .filter(it -> NotableWaits.isOperator(it.actor()))
        .map(Excuse::reason)
        .flatMap(Optional::stream)
        .findFirst()
        .or(() ->
            attempt
                .end()
                .filter(it -> it.actor().filter(NotableWaits::isOperator).isPresent())
                // The reason of an excused wait is a sentence of ours.
                .filter(it -> it.outcome() != SyncOutcome.COMPLETED)
                .flatMap(End::reason));
  }

  private static Close close(Generation last, boolean repaired) {
    if (last.open()) {
      return Close.OPEN;
    } else if (NotableWaits.hasFailed(last)) {
      return Close.FAILED;
    } else if (!last.completed()) {
      return last.hasDiedOut() ? Close.DIED_OUT : Close.GIVEN_UP;
    } else if (!repaired) {
      return Close.PASSED;
    }
    return last.excused().isEmpty() ? Close.REPAIRED : Close.EXCUSED;
  }

  /** Adds to the waits without a known cause that an awaited agent was restarted after a crash. */
  static List<ChargedWait> withCrashes(List<ChargedWait> waits, Registries agents) {
    agents.prefetch(waits.stream().flatMap(it -> suspectsOf(it).stream()).toList());
    return waits.stream().map(it -> withCrash(it, agents)).toList();
  }

  private static List<ScopedName> suspectsOf(ChargedWait wait) {
    Scope scope = wait.heading().name().scope();
    return wait.heading().cause().isPresent()
        ? List.of()
        : wait.waitedFor().stream().map(it -> ScopedName.ofAgent(it, scope)).toList();
  }

  private static ChargedWait withCrash(ChargedWait wait, Registries agents) {
    Instant began = wait.heading().began();
    Instant ended = wait.heading().ended().filter(began::isBefore).orElse(began);
    for (ScopedName agent : suspectsOf(wait)) {
      Biography life = agents.biography(agent);
      for (int next = Math.max(1, life.countBy(began)); next < life.countBy(ended); next++) {
        Ending before = life.starts().get(next - 1).ending();
        if (before.isCrash()) {
          return wait.because(before instanceof Ending.Died ? CauseKind.DIED : CauseKind.FAILED);
        }
      }
    }
    return wait;
  }
}
