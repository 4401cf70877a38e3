package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.judge.JobFacts;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JobRecord;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a cleanup has read of one job. A journal in which nothing counts has a blank state.
 *
 * @param entered when the job got its entry in the index, if that is recorded
 */
record StoredJob(
    String id,
    Optional<Instant> entered,
    Optional<Cancellation> cancellation,
    Map<JournalName, SyncPoint> waits,
    Map<JournalName, AgentState> agents) {

  /** Bounds the number of jobs that are in memory at the same time. */
  private static final int AT_ONCE = 2_000;

  /** Divides jobs into the groups that are read together. */
  static List<List<String>> groups(Collection<String> jobs) {
    List<String> all = List.copyOf(jobs);
    return IntStream.iterate(0, from -> from < all.size(), from -> from + AT_ONCE)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + AT_ONCE)))
        .toList();
  }

  /** Returns a new view for reading some jobs. It lists them together, and no others. */
  static StoreView viewFor(JournalStore store, Collection<String> jobs) {
    StoreView view = StoreView.of(store);
    return jobs.size() > 1 ? view.focusedOn(Set.copyOf(jobs)).whole() : view;
  }

  /** Returns the journals of a job's sync points, gathers and agents. */
  static List<JournalName> journals(StoreView view, String job) {
    Scope scope = Scope.ofJob(job);
    return Stream.of(
            SyncSpaces.syncPoints(scope), SyncSpaces.gathers(scope), AgentJournals.in(scope))
        .flatMap(space -> view.list(space).stream())
        .toList();
  }

  /** Reads jobs together. Those that cannot be read are reported and omitted. */
  static List<StoredJob> readAll(JournalStore store, List<String> jobs, CleanupLog log) {
    return readAll(store, jobs, log, () -> {});
  }

  /** Like the other form, and runs a step before each job is read. */
  static List<StoredJob> readAll(
      JournalStore store, List<String> jobs, CleanupLog log, Runnable beforeEach) {
    StoreView view = viewFor(store, jobs);
    Map<String, List<JournalName>> journals = new LinkedHashMap<>();
    List<JournalName> all = new ArrayList<>();
    for (String job : jobs) {
      log.attempt(() -> journals.put(job, journals(view, job)));
      all.addAll(journals.getOrDefault(job, List.of()));
      all.addAll(List.of(JobJournals.CURRENT.journal(job), JobJournals.CANCELED.journal(job)));
    }
    StoreView batch = view.prefetch(all);
    List<StoredJob> found = new ArrayList<>();
    journals.forEach((job, names) -> {
      beforeEach.run();
      log.attempt(() -> found.add(read(batch, job, names, log)));
    });
    return found;
  }

  private static StoredJob read(
      StoreView view, String job, List<JournalName> names, CleanupLog log) {
    Map<JournalName, SyncPoint> waits = new LinkedHashMap<>();
    Map<JournalName, AgentState> agents = new LinkedHashMap<>();
    for (JournalName name : names) {
      if (name.space().kind().equals(AgentJournals.OF_JOBS)) {
        agents.put(
            name,
            new JournalReader<>(AgentJournals.KIND, view)
                .read(name)
                .map(it -> state(it, log))
                .orElseGet(AgentState::new));
      } else {
        waits.put(
            name,
            new SyncPointReader(view)
                .read(name)
                .map(it -> state(it, log))
                .orElseGet(SyncPoint::new));
      }
    }
    Optional<Instant> entered =
        JobJournals.read(view, JobJournals.CURRENT.journal(job), log.problems::add).stream()
            .map(JobRecord::at)
            .findFirst();
    return new StoredJob(job, entered, JobJournals.cancellation(view, job), waits, agents);
  }

  private static <S extends JournalState<?>> S state(
      JournalReader.Reading<S> reading, CleanupLog log) {
    if (!reading.state().known() && !reading.problems().isEmpty()) {
      Problem first = reading.problems().get(0);
      throw new StoreException(first.path(), first.reason(), null);
    }
    log.problems.addAll(reading.problems());
    return reading.state();
  }

  /** Returns the newest generation of each wait. */
  Stream<Generation> newest() {
    return waits.values().stream().flatMap(it -> it.newest().stream());
  }

  /** Returns the same job without some of its waits. */
  StoredJob without(Set<String> ids) {
    Map<JournalName, SyncPoint> others = new LinkedHashMap<>(waits);
    others.keySet().removeIf(it -> ids.contains(it.id()));
    return new StoredJob(id, entered, cancellation, others, agents);
  }

  /** Returns the newest attempt of each gather. */
  Stream<Gather> gathers() {
    return newest().flatMap(it -> it.asGather().stream());
  }

  /** Returns the facts by which the job would be judged once it is in the history. */
  JobFacts asCleanedUp(JobLivenessCheck lives, Moment now) {
    boolean canceled = cancellation.isPresent();
    List<JobWait> judged = new ArrayList<>();
    waits.forEach((name, point) ->
        Subject.of(name, new JournalReader.Reading<>(point, List.of(), 0), now)
            .ifPresent(
                it -> judged.add(it.forJudge(canceled, now, session -> !lives.mayLive(session)))));
    // Only a declaration is compared with the time of a death, and heartbeats cost a request.
    boolean anyDeclared = newest().anyMatch(Generation::isOnlyDeclared);
    List<Biography> parts = new ArrayList<>();
    agents.forEach((name, journal) -> {
      boolean dated = anyDeclared && name.id().equals(Programs.AGENT);
      Biography agent = AgentJournals.biography(name, List.of(journal));
      parts.addAll(
          agent.with(agent.registration().flatMap(it -> lives.info(name.id(), it, dated))).byRun());
    });
    return new JobFacts(canceled, true, judged, parts);
  }

  /** Returns the sessions that have arrived in open waits. */
  Stream<String> waitingSessions() {
    return newest()
        .filter(Generation::open)
        .flatMap(it -> it.claims().stream())
        .flatMap(it -> it.session().stream());
  }

  /** Returns the sessions that the job refers to. */
  Stream<String> sessions() {
    // The session of a dead lead shows why a gather is not collected (G-15).
    return Stream.concat(
        newest()
            .filter(
                it -> it.open() || (it instanceof Gather gather && !gather.queries().collected()))
            .flatMap(it -> it.claims().stream())
            .flatMap(it -> it.session().stream()),
        agents.values().stream()
            .flatMap(it -> it.registration().flatMap(Registration::evidenceSession).stream()));
  }

  /** Returns when an agent or operator last used the job. What a cleanup writes does not count. */
  Instant lastUse() {
    List<Instant> times = new ArrayList<>(List.of(Instant.EPOCH));
    newest()
        .forEach(
            it -> times.add(it.asGather().map(Gather::changedAt).orElse(it.openedAt()).wall()));
    agents
        .values()
        .forEach(agent -> agent.newest().ifPresent(it -> times.add(it.lastSeen().wall())));
    cancellation.ifPresent(it -> times.add(it.at()));
    return Collections.max(times);
  }

  /** Returns a value that changes when the job is used, whatever the clocks say. */
  Map<JournalName, String> marks() {
    Map<JournalName, String> marks = new HashMap<>();
    waits.forEach((name, point) -> marks.put(name, mark(point)));
    agents.forEach(
        (name, agent) -> marks.put(name, agent.newest().map(Registration::op).orElse("")));
    return marks;
  }

  static String mark(SyncPoint point) {
    Generation newest = point.newest().orElse(null);
    if (newest instanceof Barrier barrier) {
      // The first arrival at a declared barrier opens no generation.
      return barrier.nonce() + (barrier.hasHadArrival() ? "" : " declared");
    }
    return newest instanceof Gather gather ? gather.lastOp() : "";
  }
}
