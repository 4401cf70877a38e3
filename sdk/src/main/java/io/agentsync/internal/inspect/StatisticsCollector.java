package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.history.CostTally;
import io.agentsync.internal.history.CountedGeneration;
import io.agentsync.internal.history.MemberChanges;
import io.agentsync.internal.history.Statistics;
import io.agentsync.internal.history.WaitCharges;
import io.agentsync.internal.inspect.ChargeCollector.JoinedWait;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreHealth;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.report.GenerationTimes;
import io.agentsync.model.report.MemberChange;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitCosts;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitHistory.Timed;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the statistics and the timeline of some spaces from all their journals, archived ones
 * included.
 */
public final class StatisticsCollector {

  /** Keeps the timeline of a busy store small enough to display. */
  private static final int MOST_GENERATIONS = 500;

  /**
   * What one pass through the journals reads, and who gets it.
   *
   * @param wanted the IDs of the sync points to read
   * @param timed whether their timelines are needed
   * @param counted gets the generations of each sync point, in parts unless they are timed
   * @param joined gets each wait that is read
   * @param settled takes the counts of a settled job, or returns false if it has to be read
   */
  private record Pass(
      Predicate<String> wanted,
      boolean timed,
      Consumer<CountedWait> counted,
      Consumer<JoinedWait> joined,
      Predicate<SettledJob.Counts> settled) {

    Pass(Predicate<String> wanted, boolean timed, Consumer<CountedWait> counted) {
      this(wanted, timed, counted, wait -> {}, job -> true);
    }
  }

  private final StoreView store;
  private final TimeSource time;
  private final List<Space> spaces;
  private final JobIndex jobs;
  private final FailureCollector failures;
  private final Statistics statistics = new Statistics();
  private final List<Problem> problems = new ArrayList<>();
  private final List<WaitHistory.Failed> failed = new ArrayList<>();
  private final Map<ScopedName, Set<String>> members = new HashMap<>();
  private final SessionRecords records = new SessionRecords();
  private @Nullable Map<String, SessionInfo> sessions;
  private long journals;
  private long archivedJournals;
  private long historyBytes;
  private long tombstones;

  StatisticsCollector(
      StoreView store,
      TimeSource time,
      List<Space> spaces,
      JobIndex jobs,
      FailureCollector failures) {
    this.time = time;
    this.jobs = jobs;
    this.store = store;
    this.spaces = spaces;
    this.failures = failures;
  }

  /** Reads all journals. */
  public WaitHistory take() {
    read(new Pass(id -> true, false, it -> add(it, Instant.MIN)));
    return history(WaitCosts.NONE, List.of());
  }

  /** Reads all journals, and charges the waits that are open or have ended since a time. */
  public WaitHistory takeWithCosts(Instant from) {
    CostTally tally = new CostTally(from);
    Registries agents = new Registries(store, time);
    boolean cut =
        charge(
            new WaiterLives(store, this::session, records, agents),
            tally::add,
            false,
            it -> add(it, from));
    WaitCosts costs = tally.result();
    return history(
        new WaitCosts(
            costs.byAgent(),
            costs.syncPoints(),
            costs.costliest(),
            ChargeCollector.withCrashes(costs.longest(), agents),
            cut),
        List.of());
  }

  /** Returns whether the heap's limit may have cut chains of waits. */
  private boolean charge(
      WaiterLives lives,
      Consumer<ChargedWait> results,
      boolean timed,
      Consumer<CountedWait> counted) {
    ChargeCollector collector = new ChargeCollector(lives, time.now(), results);
    read(new Pass(id -> true, timed, counted, collector::add, it -> takeCharges(it, results)));
    return collector.finish();
  }

  private boolean takeCharges(SettledJob.Counts job, Consumer<ChargedWait> results) {
    if (job.sessions().stream().anyMatch(this::isDead)) {
      return false;
    }
    job.charged().forEach(results);
    return true;
  }

  private Optional<SessionInfo> session(String id) {
    return Optional.ofNullable(sessions().get(id));
  }

  private boolean isDead(String session) {
    return session(session).filter(it -> it.life() == Life.DEAD).isPresent();
  }

  private Map<String, SessionInfo> sessions() {
    if (sessions == null) {
      sessions =
          store.sessions().stream().collect(Collectors.toMap(SessionInfo::id, Function.identity()));
    }
    return sessions;
  }

  /** Returns what the waits of a job contribute; empty unless that is all there is to count. */
  public Optional<SettledJob.Counts> countsOfSettledJob() {
    List<CountedWait> waits = new ArrayList<>();
    List<ChargedWait> costs = new ArrayList<>();
    Set<String> asked = new TreeSet<>();
    Function<String, Optional<SessionInfo>> noTraces =
        session -> {
          asked.add(session);
          return Optional.empty();
        };
    boolean cut =
        charge(
            new WaiterLives(store, noTraces, records, new Registries(store, time)),
            costs::add,
            true,
            waits::add);
    return !cut && problems.isEmpty() && waits.stream().noneMatch(it -> it.generations().isEmpty())
        ? Optional.of(new SettledJob.Counts(waits, costs, List.copyOf(asked)))
        : Optional.empty();
  }

  private void add(CountedWait wait, Instant since) {
    wait.generations().stream()
        .filter(it -> isInPeriod(it.ended(), since))
        .forEach(it -> statistics.add(wait.name(), it));
    wait.failures().stream().filter(it -> isInPeriod(it.ended(), since)).forEach(failed::add);
  }

  private static boolean isInPeriod(Optional<Instant> ended, Instant since) {
    return ended.filter(since::isAfter).isEmpty();
  }

  private WaitHistory history(WaitCosts costs, List<Timed> timeline) {
    long dead = sessions().values().stream().filter(trace -> trace.life() == Life.DEAD).count();
    StoreHealth health =
        new StoreHealth(
            store.durability(), journals, archivedJournals, historyBytes, tombstones, dead);
    return new WaitHistory(
        statistics.result(
            health, problems, failed.stream().map(WaitHistory.Failed::generation).toList()),
        statistics.since(),
        statistics.with(Standing.CANCELED),
        statistics.with(Standing.ABANDONED),
        statistics.partial(),
        statistics.drops(),
        statistics.agents(),
        statistics.byWait(),
        List.copyOf(failed),
        costs,
        new WaitHistory.Members(members, records.lastArrivalsOfMembers()),
        timeline);
  }

  /** Reads the sync points in the order of their spaces. */
  private void read(Pass pass) {
    Map<Space, Set<JournalName>> unread = new LinkedHashMap<>();
    for (Space space : jobs.unsettled(spaces)) {
      unread.put(space, list(space, pass.wanted));
    }
    SyncPointReader reader =
        new SyncPointReader(store.prefetch(unread.values().stream().flatMap(Set::stream).toList()));
    for (Space space : spaces) {
      SettledJob.Counts settled = jobs.settled(space).map(SettledJob::counts).orElse(null);
      if (settled != null && pass.settled.test(settled)) {
        journals += settled.waits().size();
        settled.waits().stream()
            .filter(it -> pass.wanted.test(it.name().id()))
            .forEach(pass.counted);
      } else if (settled != null) {
        unread.put(space, list(space, pass.wanted));
      }
      unread.getOrDefault(space, Set.of()).forEach(name -> new Count(name, pass).read(reader));
    }
  }

  private Set<JournalName> list(Space space, Predicate<String> wanted) {
    Set<JournalName> current = new TreeSet<>(store.list(space));
    Set<JournalName> names = new TreeSet<>(store.archived(space));
    names.addAll(current);
    names.removeIf(it -> !wanted.test(it.id()));
    journals += current.size();
    tombstones += store.tombstones(space).size();
    return names;
  }

  /** Counts the current and the archived journals of one sync point. */
  private final class Count {
    private final JournalName name;
    private final ScopedName wait;
    private final Pass pass;
    private final List<CountedGeneration> generations = new ArrayList<>();
    private final List<Timed> timeline = new ArrayList<>();
    private final MemberChanges memberChanges = new MemberChanges();

    /** A journal that is archived meanwhile is read twice. */
    private final Set<String> nonces = new HashSet<>();

    /** The generations of the latest wait, which the next one may continue. */
    private final List<Generation> attempts = new ArrayList<>();

    /** The failed attempts at a phase that belong to the same wait as the next generation. */
    private final Set<Long> retried = new HashSet<>();

    /** What the last of those attempts contributes; null if there is none. */
    private @Nullable CountedGeneration latest;

    Count(JournalName name, Pass pass) {
      this.name = name;
      this.wait = new ScopedName(name.id(), SyncSpaces.scopeOf(name.space()));
      this.pass = pass;
    }

    void read(SyncPointReader reader) {
      long archivedBefore = archivedJournals;
      try {
        Reading<SyncPoint> current = reader.readAll(name, this::countArchived).orElse(null);
        if (current != null) {
          count(current);
          if (current.state().newest().isEmpty()
              && current.state().known()
              && archivedJournals == archivedBefore) {
            statistics.acceptUnopened();
          }
        }
      } catch (StoreException e) {
        problems.add(new Problem(e.place(), e.reason()));
      }
      endWait();
      List<WaitHistory.Failed> failed =
          failures.take().stream()
              .filter(it -> !retried.contains(it.generation().number()))
              .toList();
      pass.counted.accept(new CountedWait(wait, generations, failed, timeline));
    }

    private void countArchived(Reading<SyncPoint> reading) {
      archivedJournals++;
      historyBytes += reading.bytes();
      count(reading);
      if (!pass.timed) {
        // A long history would fill the heap.
        pass.counted.accept(new CountedWait(wait, generations, List.of(), List.of()));
        generations.clear();
      }
    }

    private void count(Reading<SyncPoint> reading) {
      failures.accept(name, reading.state());
      Map<Long, List<MemberChange>> changes =
          pass.timed ? memberChanges.in(reading.state()) : Map.of();
      for (Generation generation : reading.state().generations()) {
        if (!nonces.add(generation.nonce())) {
          continue;
        }
        if (generation instanceof Barrier barrier) {
          records.note(barrier);
        }
        if (generation.asPhase().isPresent()) {
          members
              .computeIfAbsent(wait, any -> new HashSet<>())
              .addAll(generation.spec().required());
        }
        if (continuesWait(generation)) {
          retried.add(generation.number() - 1);
        } else {
          endWait();
        }
        attempts.add(generation);
        latest = CountedGeneration.of(wait, generation, jobs.standingOf(name, generation));
        if (pass.timed && counts(generation) && generation.first().isPresent()) {
          timeline.add(
              timed(generation, latest, changes.getOrDefault(generation.number(), List.of())));
        }
      }
      reading.problems().stream().filter(problem -> !problem.unused()).forEach(problems::add);
    }

    private boolean continuesWait(Generation next) {
      return !attempts.isEmpty()
          && attempts.getLast().number() == next.number() - 1
          && next.asPhase().filter(PhaseAttempt::isRetry).isPresent();
    }

    private void endWait() {
      CountedGeneration counted = latest;
      if (counted == null) {
        return;
      }
      Generation last = attempts.getLast();
      if (attempts.size() > 1) {
        counted = counted.without(WaitCharges.of(attempts, time.now()).pauses());
      }
      if (counts(last)) {
        generations.add(counted);
      }
      pass.joined.accept(new JoinedWait(wait, List.copyOf(attempts), counted, failures.of(last)));
      attempts.clear();
      latest = null;
    }

    /** The next generation takes the place of one whose waiters have all died (SP-26). */
    private boolean counts(Generation generation) {
      return !generation.hasDiedOut() || generation.open();
    }

    private Timed timed(
        Generation generation, CountedGeneration counted, List<MemberChange> changes) {
      return new Timed(
          times(name, generation),
          wait.scope(),
          counted.standing(),
          counted.partial(),
          generation.asPhase().map(PhaseAttempt::round),
          changes);
    }
  }

  /** Puts the generations of all sync points, or of one, on one clock. */
  public WaitHistory timeline(Optional<String> syncId) {
    List<Timed> times = new ArrayList<>();
    read(
        new Pass(
            id -> syncId.orElse(id).equals(id),
            true,
            wait -> {
              add(wait, Instant.MIN);
              times.addAll(wait.timeline());
            }));
    List<Timed> newest =
        times.stream()
            .sorted(
                Comparator.comparingInt(StatisticsCollector::interest)
                    .thenComparing(StatisticsCollector::began)
                    .reversed())
            .limit(MOST_GENERATIONS)
            .sorted(Comparator.comparing(StatisticsCollector::began))
            .toList();
    return history(WaitCosts.NONE, newest);
  }

  /**
   * Keeps a flood of completed generations from hiding the open and the failed ones, or a change of
   * members.
   */
  private static int interest(Timed generation) {
    int ofSuccess = generation.changes().isEmpty() ? 0 : 1;
    return generation.standing().calledOff()
        ? 0
        : generation.times().outcome().map(outcome -> outcome.success() ? ofSuccess : 2).orElse(3);
  }

  private static Instant began(Timed generation) {
    return generation.times().arrivals().values().iterator().next();
  }

  static GenerationTimes times(JournalName name, Generation generation) {
    Map<String, Instant> arrivals = new LinkedHashMap<>();
    Optional<Gather> gather = generation.asGather();
    // The wait at a gather begins with the first lead, even if that lead has since gone.
    gather.flatMap(Gather::first).ifPresent(lead -> arrivals.put(lead.agent(), lead.at().wall()));
    for (Arrive claim : generation.claims()) {
      arrivals.putIfAbsent(claim.agent(), claim.at().wall());
    }
    // An arrival counts as waiting until the end, so the only worker among them is the last one.
    gather
        .flatMap(Gather::finalDelivery)
        .ifPresent(last -> arrivals.putIfAbsent(last.worker(), last.at().wall()));
    return new GenerationTimes(
        name.id(),
        name.space().run(),
        generation.number(),
        arrivals,
        generation.missing(),
        generation.end().map(End::at).map(Moment::wall),
        generation.end().map(End::outcome),
        generation.end().map(End::due).or(() -> SyncStatuses.deadline(generation)));
  }
}
