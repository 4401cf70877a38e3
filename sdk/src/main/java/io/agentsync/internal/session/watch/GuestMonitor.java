package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.ArrivalProcesses;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseState.Excused;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the registry for the members that are waiting at a phase with guests or applicants (SP-27).
 * It only decides when they write a record, and the journal decides who is a member.
 *
 * <p>This class is not thread-safe.
 */
final class GuestMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(GuestMonitor.class);
  private static final Duration GRACE = SyncOptions.DEFAULT_LOSS_GRACE;

  /** Spares the short waits of a healthy team any check. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

  /** After a longer pause between two checks, the store or this process has not been working. */
  private static final long LONGEST_PAUSE_NANOS = Duration.ofSeconds(3).toNanos();

  private final SessionContext context;
  private final JournalName name;
  private final Scope scope;

  /** For how long each agent has been seen to be gone in this round, in all attempts together. */
  private final Map<String, Duration> absences = new HashMap<>();

  private long round;
  private @Nullable Check lastCheck;

  private record Check(Moment at, long nanos, boolean succeeded) {}

  GuestMonitor(SessionContext context, JournalName name) {
    this.context = context;
    this.name = name;
    this.scope = SyncSpaces.scopeOf(name.space());
  }

  /** Returns the applicants that are running, and still want to join a team with these phases. */
  Set<String> running(Set<String> applicants, List<String> phases) {
    AgentReader registry = new AgentReader(prefetched(applicants), context.time(), scope);
    Set<String> running = new TreeSet<>();
    for (String agent : applicants) {
      try {
        if (registry.running(agent).filter(it -> it.appliesTo(phases)).isPresent()) {
          running.add(agent);
        }
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException e) {
        LOG.debug("Applicant {} cannot be read, so it is not admitted.", agent, e);
      }
    }
    return running;
  }

  /**
   * Checks the missing agents, if it is time for that. Returns the guests to excuse, and ends the
   * calls of this process's guests if their team has ended.
   */
  List<Excused> check(Generation open, PhaseAttempt attempt, LocalOperations local, Moment now) {
    if (attempt.guests().isEmpty() || !isTimeToCheck(attempt, now)) {
      return List.of();
    }
    List<PhaseCall> calls = local.membersWaitingFor(open.number());
    if (calls.isEmpty()) {
      return List.of();
    }
    Duration passed = beginCheck(attempt, now);
    try {
      List<Excused> due = excuses(open, attempt, calls.get(0).phaseStart(), passed);
      if (calls.stream().anyMatch(it -> it.membership().isOfGuest())
          && hasEnded(open, attempt.named(), passed)) {
        local.endGuests(open.number(), teamEnded(attempt));
      }
      lastCheck = new Check(now, context.ticker().nanos(), true);
      return due;
    } catch (StoreException e) {
      // The check for lost agents logs an unreadable registry.
      return List.of();
    }
  }

  private boolean isTimeToCheck(PhaseAttempt attempt, Moment now) {
    Check last = lastCheck;
    return attempt.waitingSince().ageAt(now).orElse(FIRST_PAUSE).compareTo(FIRST_PAUSE) >= 0
        && (last == null || Ticker.tickAfter(last.at().nanos()) != Ticker.tickAfter(now.nanos()));
  }

  /** Returns how much of the time since the last check counts toward a grace period. */
  private Duration beginCheck(PhaseAttempt attempt, Moment now) {
    if (attempt.round() != round) {
      round = attempt.round();
      absences.clear();
    }
    Check last = lastCheck;
    long nanos = context.ticker().nanos();
    lastCheck = new Check(now, nanos, false);
    return last != null && last.succeeded() && nanos - last.nanos() <= LONGEST_PAUSE_NANOS
        ? last.at().elapsedUntil(now)
        : Duration.ZERO;
  }

  private List<Excused> excuses(
      Generation open, PhaseAttempt attempt, Optional<Moment> phaseStart, Duration passed) {
    Set<String> missing = new TreeSet<>(attempt.guests());
    missing.retainAll(open.missing());
    StoreView store = prefetched(missing);
    List<Excused> due = new ArrayList<>();
    for (String guest : missing) {
      reasonToExcuse(guest, read(store, guest), phaseStart, passed)
          .ifPresent(why -> due.add(new Excused(guest, End.BY_LIBRARY, Optional.of(why))));
    }
    return due;
  }

  private Optional<String> reasonToExcuse(
      String guest, Life life, Optional<Moment> phaseStart, Duration passed) {
    Ending ending = life.ending().orElse(null);
    if (ending == null) {
      return Optional.of("the guest is not registered");
    }
    if (ending instanceof Ending.Finished) {
      return Optional.of("the guest has finished or was stopped");
    }
    boolean isRunning = ending instanceof Ending.Running;
    int ends = phaseStart.map(it -> returns(life.journal(), it)).orElse(0) + (isRunning ? 0 : 1);
    if (ends > 1) {
      return Optional.of("the guest has ended more than once in this phase");
    }
    return hasBeenGoneForGrace(guest, !isRunning, passed)
        ? Optional.of("the guest has not come back within " + Durations.format(GRACE))
        : Optional.empty();
  }

  /** Named members that have died or were stopped may be restarted, so only a finish counts. */
  private boolean hasEnded(Generation open, Set<String> named, Duration passed) {
    StoreView store = StoreView.of(context.store());
    boolean haveFinished =
        Collections.disjoint(named, open.arrived())
            && named.stream().allMatch(it -> read(store, it).hasFinished());
    return !named.isEmpty() && hasBeenGoneForGrace(named.iterator().next(), haveFinished, passed);
  }

  private boolean hasBeenGoneForGrace(String agent, boolean isGone, Duration passed) {
    if (!isGone) {
      absences.remove(agent);
      return false;
    }
    return absences
            .merge(agent, Duration.ZERO, (sofar, none) -> sofar.plus(passed))
            .compareTo(GRACE)
        >= 0;
  }

  private AgentSyncException teamEnded(PhaseAttempt attempt) {
    return new AgentSyncException(
        "The team has ended, because %s finished, so its guests cannot complete %s in round %d. Give the guests the same stop condition as the named members (with phases, the same --until)."
            .formatted(
                Phrases.list(NameOrder.sorted(attempt.named()), "has", "have"),
                scope.inLog(name.id()),
                attempt.round()));
  }

  /** Counts how often an agent has begun again since a time. A reconnection is no new start. */
  private int returns(AgentState journal, Moment since) {
    ArrivalProcesses processes = new SignsOfLifeReader(context.store()).ofArrivals();
    List<Change> changes = journal.changes();
    int returns = 0;
    for (int i = 1; i < changes.size(); i++) {
      Registration before = changes.get(i - 1).registration().orElse(null);
      Registration next = changes.get(i).registration().orElse(null);
      if (next != null
          && changes.get(i).at().wall().isAfter(since.wall())
          && (before == null || isNewStart(before, next, processes))) {
        returns++;
      }
    }
    return returns;
  }

  private static boolean isNewStart(
      Registration before, Registration next, ArrivalProcesses processes) {
    if (before.hasThrown()) {
      // A process that executes its failed agent again only updates the registration.
      return !next.hasThrown();
    }
    return !before.session().equals(next.session())
        && !before.session().map(processes::latest).equals(next.session().map(processes::latest));
  }

  /**
   * What the registry says about a member.
   *
   * @param latest its latest registration in this job or run, unless it has gone to another run
   */
  private record Life(
      AgentState journal, Optional<RegistrationPeriod> latest, Optional<Ending> ending) {

    boolean hasFinished() {
      return latest.flatMap(RegistrationPeriod::end).filter(it -> !it.byAnother()).isPresent()
          && latest.get().stop().isEmpty()
          && ending.orElse(null) instanceof Ending.Finished;
    }
  }

  private Life read(StoreView store, String agent) {
    AgentState journal =
        new JournalReader<>(AgentJournals.KIND, store)
            .read(AgentJournals.of(scope, agent))
            .map(JournalReader.Reading::state)
            .orElseGet(AgentState::new);
    Optional<RegistrationPeriod> latest =
        RegistrationPeriod.of(List.of(journal)).stream()
            .reduce((earlier, later) -> later)
            .filter(it -> scope.isJob() || it.run().equals(scope.run()));
    AgentReader registry = new AgentReader(store, context.time(), scope);
    Optional<AgentInfo> info =
        journal
            .registration()
            .flatMap(it -> registry.info(agent, it, new SignsOfLifeReader(store)));
    if (journal.registration().isPresent() && info.isEmpty()) {
      // It has ended while it was being read, so only the next check can tell how.
      return new Life(journal, latest, Optional.of(new Ending.Running(false, false)));
    }
    return new Life(journal, latest, latest.map(it -> it.ending(info)));
  }

  private StoreView prefetched(Set<String> agents) {
    return StoreView.of(context.store())
        .prefetch(agents.stream().map(AgentJournals.in(scope)::journal).toList());
  }
}
