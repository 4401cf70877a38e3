package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.text.DeadArrivals;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link RestartRule} to this process's calls at one sync point (SP-26). It reads nothing
 * unless a generation is older than the session, so a process pays at most in its first round.
 *
 * <p>This class is not thread-safe.
 */
public final class RestartMonitor {

  /** A generation as it was before this process arrived, which others may do at the same time. */
  private record Inspection(
      String nonce, boolean open, RestartRule rule, RestartEvidence evidence) {}

  private final JournalStore store;
  private final JournalName name;
  private final Moment began;
  private @Nullable Inspection last;

  RestartMonitor(JournalStore store, JournalName name, Moment began) {
    this.store = store;
    this.name = name;
    this.began = began;
  }

  /** Returns whether a call has to ask for {@link #leftovers} before it arrives. */
  public boolean isDue(SyncPoint point, LocalOperations operations) {
    return point.open().orElse(null) instanceof Barrier open
        && appliesTo(open)
        && !operations.anyPlainCallWaits(open.number());
  }

  private boolean appliesTo(Barrier generation) {
    return name.space().run().isEmpty() && RestartRule.mayApply(generation, began);
  }

  /** Returns the arrivals that an earlier start has left in the open generation, oldest first. */
  public List<Arrive> leftovers(SyncPoint point, List<JoinRequest> calls) {
    List<String> callers =
        calls.stream().filter(it -> !it.membership().isPresent()).map(JoinRequest::agent).toList();
    if (callers.isEmpty()) {
      return List.of();
    }
    try {
      return inspect(point, (Barrier) point.open().orElseThrow()).rule().toWithdraw(callers);
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      noteUnreadable(e);
      return List.of();
    }
  }

  private Inspection inspect(SyncPoint point, Barrier generation) {
    RestartEvidence evidence = new RestartEvidence(store, generation.claims());
    RestartRule rule = new RestartRule(point, generation, began, evidence);
    last = new Inspection(generation.nonce(), generation.open(), rule, evidence);
    return last;
  }

  /** Returns what to warn a call of, once it has turned out to be for a generation. */
  Optional<DeadArrivals> metBy(JoinRequest call, SyncPoint point, long number) {
    if (!(point.generation(number).orElse(null) instanceof Barrier generation)
        || !appliesTo(generation)
        || call.membership().isPresent()
        || generation.end().filter(it -> RestartRule.seemsEarlier(it.at(), began)).isPresent()) {
      return Optional.empty();
    }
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
    return dead.isEmpty()
        ? Optional.empty()
        : Optional.of(new DeadArrivals(name.id(), number, dead));
  }

  /** Without the registry, nothing shows that the caller has survived the dead agents. */
  private static List<Arrive> toWarnOf(JoinRequest call, Inspection seen, Barrier generation) {
    try {
      return seen.rule().toWarnOf(call.agent());
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      Set<String> died = generation.died(it -> seen.evidence().lifeOf(it) == Life.DEAD);
      return generation.claims().stream().filter(it -> died.contains(it.agent())).toList();
    }
  }

  /** Returns whether another process has taken the name of an agent that was only cut off. */
  public boolean isReplaced(Arrive own) {
    return RestartRule.isReplaced(own, began, new RestartEvidence(store, List.of()));
  }

  private void noteUnreadable(StoreException e) {
    LoggerFactory.getLogger(RestartMonitor.class)
        .debug("The arrivals at {} could not be checked for a restart.", name.id(), e);
  }
}
