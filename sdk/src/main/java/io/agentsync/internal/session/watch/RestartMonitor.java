package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.text.OldArrivals;
import io.agentsync.internal.restart.RestartRule;
import io.agentsync.internal.restart.RestartRule.Doubt;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link RestartRule} to this process's calls at one sync point (SP-26). It reads nothing
 * unless a generation is older than the process's start, so a process pays at most in its first
 * round.
 *
 * <p>This class is not thread-safe.
 */
public final class RestartMonitor {

  /** What has to happen before some calls arrive. */
  public sealed interface Verdict {
    Verdict ARRIVE = new Leftovers(List.of());
  }

  /** An earlier start has left these arrivals, which have to be withdrawn, oldest first. */
  public record Leftovers(List<Arrive> arrivals) implements Verdict {}

  /** The calls of these agents have to wait for the end of a hold. */
  public record Held(Set<String> callers, ArrivalHold hold) implements Verdict {}

  /** A generation as it was before this process arrived, which others may do at the same time. */
  private record Inspection(
      String nonce, boolean open, RestartRule rule, RestartEvidence evidence) {}

  private final SessionContext context;
  private final JournalName name;
  private final ProcessStart start;

  private @Nullable Inspection last;

  RestartMonitor(SessionContext context, JournalName name, ProcessStart start) {
    this.context = context;
    this.name = name;
    this.start = start;
  }

  /** Returns whether a call has to ask for a {@linkplain #judge verdict} before it arrives. */
  public boolean isDue(SyncPoint point, LocalOperations operations) {
    return point.open().orElse(null) instanceof Barrier open
        && appliesTo(open)
        && !operations.anyPlainCallWaits(open.number());
  }

  private boolean appliesTo(Barrier generation) {
    return name.space().run().isEmpty() && RestartRule.mayApply(generation, start.latest());
  }

  /** Judges the open generation for calls that have yet to arrive. */
  public Verdict judge(SyncPoint point, List<JoinRequest> calls) {
    List<String> callers =
        calls.stream().filter(it -> !it.membership().isPresent()).map(JoinRequest::agent).toList();
    if (callers.isEmpty()) {
      return Verdict.ARRIVE;
    }
    Barrier open = (Barrier) point.open().orElseThrow();
    return unlessUnreadable(() -> judge(inspect(point, open), open, callers), () -> Verdict.ARRIVE);
  }

  private Verdict judge(Inspection seen, Barrier open, List<String> callers) {
    List<Arrive> left = seen.rule().toWithdraw(callers);
    ArrivalHold earlier = start.holdAt(name).filter(it -> it.isIn(open)).orElse(null);
    if (!left.isEmpty() || !start.canHold() || (earlier != null && earlier.isOver())) {
      return new Leftovers(left);
    }
    Doubt doubt = seen.rule().doubt(callers).orElse(null);
    if (doubt == null) {
      return Verdict.ARRIVE;
    }
    return new Held(
        doubt.callers(),
        earlier != null
            ? earlier
            : start.beginHold(name, open, doubt, seen.evidence().processes()));
  }

  private Inspection inspect(SyncPoint point, Barrier generation) {
    RestartEvidence evidence = new RestartEvidence(context, generation.claims());
    RestartRule rule = new RestartRule(point, generation, start.ofSession(), evidence);
    last = new Inspection(generation.nonce(), generation.open(), rule, evidence);
    return last;
  }

  /** Returns what to warn a call of, once it has turned out to be for a generation. */
  Optional<OldArrivals> metBy(JoinRequest call, SyncPoint point, long number) {
    if (!(point.generation(number).orElse(null) instanceof Barrier generation)
        || !appliesTo(generation)
        || call.membership().isPresent()
        || generation
            .end()
            .filter(it -> RestartRule.seemsEarlier(it.at(), start.ofSession()))
            .isPresent()) {
      return Optional.empty();
    }
    Set<String> dead = deadAgents(call, point, generation);
    if (!dead.isEmpty()) {
      return Optional.of(new OldArrivals(name.id(), number, dead, true));
    }
    return start
        .holdAt(name)
        .map(it -> it.unprovenIn(generation))
        .filter(agents -> !agents.isEmpty())
        .map(agents -> new OldArrivals(name.id(), number, agents, false));
  }

  private Set<String> deadAgents(JoinRequest call, SyncPoint point, Barrier generation) {
    Set<String> dead = new TreeSet<>();
    try {
      Inspection seen =
          last != null && last.nonce().equals(generation.nonce())
              ? last
              : inspect(point, generation);
      for (Arrive arrival : toWarnOf(call, seen, generation)) {
        // A late call also finds the agents that have passed, and have finished since.
        boolean finished =
            !seen.open() && seen.evidence().hasEndedProperly(arrival.session().orElseThrow());
        if (generation.counts(arrival) && !finished) {
          dead.add(arrival.agent());
        }
      }
    } catch (StoreException e) {
      // The outcome must not be lost for the sake of a warning.
      noteUnreadable(e);
    }
    return dead;
  }

  /** Without the registry, nothing shows that the caller has survived the dead agents. */
  private List<Arrive> toWarnOf(JoinRequest call, Inspection seen, Barrier generation) {
    return unlessUnreadable(
        () -> seen.rule().toWarnOf(call.agent()),
        () -> {
          Set<String> died = generation.died(seen.evidence().processes()::isDead);
          return generation.claims().stream().filter(it -> died.contains(it.agent())).toList();
        });
  }

  /** Returns whether another process has taken the name of an agent that was only cut off. */
  public boolean isReplaced(Arrive own) {
    return unlessUnreadable(
        () ->
            RestartRule.isReplaced(own, start.ofSession(), new RestartEvidence(context, List.of())),
        () -> false);
  }

  /** An outage is retried, but a damaged registry must not fail a wait. */
  private <T> T unlessUnreadable(Supplier<T> read, Supplier<T> otherwise) {
    try {
      return read.get();
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      noteUnreadable(e);
      return otherwise.get();
    }
  }

  private void noteUnreadable(StoreException e) {
    LoggerFactory.getLogger(RestartMonitor.class)
        .debug("The arrivals at {} could not be checked for a restart.", name.id(), e);
  }
}
