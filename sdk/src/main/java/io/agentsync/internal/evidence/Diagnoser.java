package io.agentsync.internal.evidence;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.diagnosis.AbandonedGathers;
import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.diagnosis.Diagnosis;
import io.agentsync.internal.diagnosis.FailedWaits;
import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.LostLead;
import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.diagnosis.SplitGather;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.diagnosis.rules.Present;
import io.agentsync.internal.judge.JobFacts;
import io.agentsync.internal.judge.JobJudge;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the facts about the sync points of one scope, and has them explained: open waits as of
 * now, failed ones as of their end. This class is not thread-safe.
 */
public final class Diagnoser {

  /** A wait is followed to its root through no more sync points. */
  private static final int LONGEST_CHAIN = 100;

  private final List<Subject> subjects;
  private final AgentFacts agents;
  private final OtherRuns otherRuns;
  private final Moment now;
  private final Map<String, Subject> byId = new HashMap<>();
  private final Hindsight hindsight = new Hindsight(this);
  private final EndedWaits endedWaits = new EndedWaits(this, hindsight);
  private @Nullable LastSeenIndex lastSeenIndex;
  private @Nullable Teams teams;
  private @Nullable JobVerdict verdict;
  private @Nullable Set<String> harmless;
  private Optional<CanceledJob> canceled = Optional.empty();

  /**
   * Takes sync points that were read, and follows no wait into another run. That is enough for
   * waits that have ended.
   *
   * @param otherRuns reads the sync points of one ID in other runs
   */
  public Diagnoser(
      List<Subject> subjects,
      AgentFacts agents,
      Function<String, List<Subject>> otherRuns,
      Moment now) {
    this(subjects, agents, new OtherRuns(otherRuns, id -> List.of(), List::of), now);
  }

  /** Takes sync points that were read. */
  public Diagnoser(List<Subject> subjects, AgentFacts agents, OtherRuns otherRuns, Moment now) {
    this.subjects = subjects;
    this.agents = agents;
    this.otherRuns = otherRuns;
    this.now = now;
  }

  /**
   * Takes the cancellation of the job. A wait that has ended since may show one that is not known
   * yet.
   */
  public Diagnoser knowing(Optional<CanceledJob> cancellation) {
    canceled =
        cancellation.or(() ->
            subjects.stream()
                .filter(it -> it.name().space().inJob())
                .flatMap(it ->
                    it.newest().flatMap(wait -> CanceledJob.thatEnded(wait, it.scope())).stream())
                .findFirst());
    return this;
  }

  /** Returns the state of one of the sync points. */
  public WaitStatus describe(Subject subject, Audience audience) {
    if (teams == null) {
      teams = new Teams(subjects, agents);
    }
    WaitStatus wait = teams.addTo(subject.describe(canceled.isPresent(), now, audience), subject);
    return subject
        .gather()
        .flatMap(gather -> new ProgramDeath(wait, agents).explain(gather))
        .map(death -> wait.withDeath(death.to(audience)))
        .orElse(wait);
  }

  private List<Explanation> causesIn(CanceledJob job) {
    List<Facts> damaged =
        subjects.stream()
            .filter(it -> !it.problems().isEmpty())
            .map(it -> facts(it, false))
            .toList();
    List<Explanation> causes =
        new ArrayList<>(new RootCauses(damaged, lastSeenIndex(), Instant.MAX).all());
    causes.removeIf(it -> it.kind() != CauseKind.DAMAGED);
    List<String> unfinished =
        subjects.stream()
            .filter(it -> it.status().state() != SyncState.COMPLETED)
            .map(it -> it.name().id())
            .toList();
    if (!unfinished.isEmpty()) {
      causes.add(job.explain(unfinished));
    }
    return causes;
  }

  /** Finds the causes of all waits and failures. */
  public List<Explanation> causes() {
    if (canceled.isPresent()) {
      return causesIn(canceled.get());
    }
    List<Failure> failed = new ArrayList<>();
    Set<String> abandoned = new HashSet<>();
    for (Subject subject : subjects) {
      endedWaits.failure(subject.decisive()).ifPresent(failed::add);
      if (subject.decisive().gather().filter(it -> it.queries().abandoned()).isPresent()) {
        abandoned.add(subject.name().id());
      }
    }
    List<Explanation> causes = new ArrayList<>(FailedWaits.explain(failed));
    if (subjects.stream().anyMatch(Diagnoser::isOpenOrDamaged)) {
      causes.addAll(ofOpenWaits().all());
    }
    List<Explanation> all =
        new ArrayList<>(AbandonedGathers.withoutAlarms(causes, abandoned, inProgram(), agents));
    for (Subject subject : subjects) {
      all.addAll(lostLead(subject));
      EndedWaits.stillFailed(subject, agents).ifPresent(all::add);
    }
    return all.isEmpty()
        ? all
        : AbandonedGathers.withoutAlarms(all, harmless(), inProgram(), agents);
  }

  /** Finds the causes at the sync points that are open or damaged. */
  public RootCauses ofOpenWaits() {
    return new RootCauses(
        subjects.stream().filter(Diagnoser::isOpenOrDamaged).map(it -> facts(it, false)).toList(),
        lastSeenIndex(),
        Instant.MAX);
  }

  private static boolean isOpenOrDamaged(Subject subject) {
    return subject.status().state() == SyncState.SYNCING || !subject.problems().isEmpty();
  }

  private Set<String> inProgram() {
    return subjects.stream()
        .filter(it -> it.gather().filter(Gather::isInProgram).isPresent())
        .map(it -> it.name().id())
        .collect(Collectors.toSet());
  }

  /** Judges the job or run of the sync points, with the agents that have been read for them. */
  public JobVerdict verdict(Scope scope) {
    if (verdict == null) {
      verdict =
          JobJudge.judge(
              new JobFacts(canceled.isPresent(), false, waits(), unfinishedAgents(scope)));
    }
    return verdict;
  }

  private List<JobWait> waits() {
    return subjects.stream()
        .map(it -> it.forJudge(canceled.isPresent(), now, agents::isDead))
        .toList();
  }

  /** Returns a job's program if it is running, and nothing is happening in the job. */
  public Optional<HealthProblem> quietProgram(Scope scope) {
    return scope.isJob() && canceled.isEmpty()
        ? new JobSilence(scope, agents, now).find(this::waits)
        : Optional.empty();
  }

  /** Returns the IDs of the waits whose problems do not matter to their job (JOB-9). */
  private Set<String> harmless() {
    if (harmless == null) {
      Scope scope = subjects.isEmpty() ? Scope.NONE : subjects.get(0).scope();
      harmless = new HashSet<>();
      if (scope.isJob()) {
        verdict(scope).harmless().stream().map(JobWait::id).forEach(harmless::add);
      }
    }
    return harmless;
  }

  private List<Explanation> lostLead(Subject subject) {
    return subject
        .decisive()
        .gather()
        .filter(LostLead::isPossibleIn)
        .flatMap(it -> lostLead(subject.name(), it))
        .stream()
        .toList();
  }

  /**
   * Returns the failure because of which a gather has not been collected, if there is one (G-15).
   */
  public Optional<Explanation> lostLead(JournalName name, Gather gather) {
    Scope scope = SyncSpaces.scopeOf(name.space());
    List<Gather> gathers =
        subjects.stream().flatMap(it -> it.decisive().gather().stream()).toList();
    // Outside jobs and runs, nothing ties an agent to a gather.
    List<Biography> own = scope.run().isPresent() ? unfinishedAgents(scope) : List.of();
    return new LostLead(gather, gathers, own, agents.died(gather))
        .explain(name.id(), scope, now.wall());
  }

  /** Returns false if every diagnosis has a warning about agents that cannot be read. */
  public boolean hasWholeRegistry() {
    return agents.problems().isEmpty();
  }

  /** Returns at least those agents of a job or run that have not finished. */
  public List<Biography> unfinishedAgents(Scope scope) {
    return agents.whole().unfinishedIn(scope);
  }

  /**
   * Diagnoses one of the sync points.
   *
   * @param causes the results of {@link #causes} that concern this sync point
   * @param cleanedUp whether it was read from the history
   */
  public WaitDiagnosis diagnose(
      Subject subject, List<Explanation> causes, boolean cleanedUp, Audience audience) {
    WaitStatus point = describe(subject, audience);
    if (canceled.isPresent()) {
      return canceled.get().diagnose(facts(subject, cleanedUp), point, causes, audience);
    }
    // Failures with one cause are listed as one, but each has its own evidence.
    List<Explanation> own = new ArrayList<>(endedWaits.explain(subject, now));
    causes.stream().filter(it -> !it.over()).forEach(own::add);
    WaitDiagnosis found =
        Diagnosis.of(
            facts(subject, cleanedUp), point, own, lostLead(subject), hints(subject), audience);
    return AbandonedGathers.hasAlarms(found) && harmless().contains(subject.name().id())
        ? AbandonedGathers.withoutAlarms(found, inProgram(), agents)
        : found;
  }

  private List<HealthProblem> hints(Subject subject) {
    Gather own = subject.newest().flatMap(Generation::asGather).orElse(null);
    if (own == null
        || !(SplitGather.hasNeverBeenLed(own) || SplitGather.lacksUnnamedWorkers(own))) {
      return List.of();
    }
    List<HealthProblem> hints = new ArrayList<>();
    for (Subject there : otherRuns.acrossJobs(subject.name().id())) {
      if (there.newest().orElse(null) instanceof Gather other) {
        SplitGather split =
            own.plan().isPresent()
                ? new SplitGather(own, subject.scope(), other, there.scope())
                : new SplitGather(other, there.scope(), own, subject.scope());
        split.finding().ifPresent(hints::add);
      }
    }
    return hints;
  }

  /**
   * Diagnoses a generation that is no longer the newest. No command can change it, and a cleanup
   * would act on the newest one instead.
   */
  public WaitDiagnosis diagnoseEarlier(Subject earlier, Audience audience) {
    List<Explanation> own = endedWaits.explainEarlier(earlier);
    return Diagnosis.of(
        facts(earlier, false), describe(earlier, audience), own, List.of(), List.of(), audience);
  }

  /**
   * Returns a generation with the cause of its end; empty if it has none. If its record names none,
   * only facts up to its deadline count.
   */
  public Optional<Failure> failure(JournalName name, Generation ended, TrackRecord past) {
    return endedWaits.failure(name, ended, past);
  }

  /** Returns the facts about a generation as they were when it was due. */
  Facts atEndOf(JournalName name, Generation ended, TrackRecord past) {
    Instant due = ended.end().orElseThrow().due();
    return waiting(name, ended, past, registryAt(due, ended), Optional.of(due), Set.of());
  }

  /**
   * Follows one wait to the sync points where its missing agents wait, and so on.
   *
   * @param then the time as of which to see them; empty for now
   */
  public RootCauses around(
      JournalName name, Generation wait, TrackRecord past, Optional<Instant> then) {
    Instant horizon = then.orElse(Instant.MAX);
    Facts.Registry registry = then.map(it -> registryAt(it, wait)).orElse(agents);
    List<Facts> chain =
        new ArrayList<>(List.of(waiting(name, wait, past, registry, then, Set.of())));
    Set<String> reached = new HashSet<>(Set.of(name.id()));
    Set<String> followed = new HashSet<>();
    for (int i = 0; i < chain.size(); i++) {
      for (String agent : chain.get(i).status().missing()) {
        for (LastSeen seen : followed.add(agent) ? waitsOf(agent, horizon) : List.<LastSeen>of()) {
          if (chain.size() < LONGEST_CHAIN && reached.add(seen.syncId())) {
            Generation there = seen.generation().orElseThrow();
            Subject point = subjectOf(seen);
            Set<String> died = then.isPresent() ? Set.of() : agents.died(there);
            chain.add(waiting(point.name(), there, point.before(there), registry, then, died));
          }
        }
      }
    }
    return new RootCauses(chain, lastSeenIndex(), horizon);
  }

  private Facts.Registry registryAt(Instant then, Generation wait) {
    // If no one was there to see the deadline, a later cleanup must not lose a death.
    return new EarlierRegistry(agents, then, wait.end().map(End::wasLate).orElse(true));
  }

  private Subject subjectOf(LastSeen seen) {
    return Objects.requireNonNull(byId.get(seen.syncId()));
  }

  private List<LastSeen> waitsOf(String agent, Instant horizon) {
    return lastSeenIndex()
        .upTo(agent, horizon)
        .limit(LONGEST_CHAIN)
        .filter(seen -> seen.openAt(horizon))
        .toList();
  }

  /** Returns a generation as it was while agents waited there. */
  private Facts waiting(
      JournalName name,
      Generation wait,
      TrackRecord past,
      Facts.Registry registry,
      Optional<Instant> then,
      Set<String> died) {
    Moment moment = then.map(it -> momentAt(it, wait)).orElse(now);
    Instant time = moment.wall();
    // The arrivals of a wait that ends at that time all count, whatever their clocks say.
    Instant due =
        wait.end().map(End::due).or(() -> SyncStatuses.deadline(wait, moment)).orElse(time);
    Optional<WaitingAgents> waiting =
        WaitingAgents.asOf(name.id(), wait, then.filter(due::isAfter).orElse(Instant.MAX));
    // A gather misses its workers whether or not a lead is waiting.
    boolean gather = wait instanceof Gather;
    Moment began = wait.waitingSince().orElse(wait.openedAt());
    SyncStatus status =
        new SyncStatus(
            name.id(),
            name.space().run(),
            SyncState.SYNCING,
            wait.number(),
            wait.spec().required(),
            gather ? wait.waiting() : waiting.map(WaitingAgents::waiting).orElse(Set.of()),
            gather ? wait.missing() : waiting.map(WaitingAgents::missing).orElse(Set.of()),
            wait.excused(),
            Optional.of(began.wall()),
            Optional.empty(),
            Optional.of(due),
            Optional.empty(),
            wait.spec().timeout(),
            Duration.between(Sleeps.skip(began, moment), time),
            Optional.empty(),
            Optional.empty());
    return new Facts(
        status,
        false,
        Optional.of(Duration.between(time, due)),
        Map.of(),
        then.isPresent() ? Map.of() : duplicates(wait),
        wait.mismatches(),
        List.of(),
        List.of(),
        List.of(),
        registry,
        waiting,
        wait.spec().quorum().isPresent(),
        past,
        died,
        moment,
        wait.asGather(),
        List.of(),
        SyncSpaces.scopeOf(name.space()),
        outdated(registry, then.orElse(Instant.MAX)));
  }

  /** Finds the monotonic time of a time during a wait, by counting back from the wait's end. */
  private Moment momentAt(Instant time, Generation wait) {
    Moment last = wait.end().map(End::at).orElse(now);
    // Counting back across a sleep would lead to a time before the wait.
    return time.isBefore(Sleeps.skip(wait.openedAt(), last))
        ? Sleeps.wallOnly(time)
        : Sleeps.countBack(last, time);
  }

  /** Copies of a lead share its outcome, and do no harm (G-3). */
  private Map<String, List<String>> duplicates(Generation wait) {
    return wait instanceof Gather ? Map.of() : agents.arrivals().duplicates(wait);
  }

  Facts facts(Subject subject, boolean cleanedUp) {
    Optional<Generation> newest = subject.newest();
    Map<String, Instant> arrivals = new HashMap<>();
    newest.ifPresent(
        it -> it.claims().forEach(claim -> arrivals.putIfAbsent(claim.agent(), claim.at().wall())));
    Optional<Gather> gather = newest.flatMap(Generation::asGather);
    gather.ifPresent(it -> {
      arrivals.clear();
      Set<String> delivered = subject.status().arrived();
      it.queries()
          .workersSeen()
          .forEach((worker, at) -> {
            if (delivered.contains(worker)) {
              arrivals.put(worker, at.wall());
            }
          });
    });
    return new Facts(
        gather.isEmpty()
            ? subject.status()
            : SyncStatuses.withWaiting(subject.status(), subject.waiting()),
        cleanedUp,
        newest.flatMap(generation -> new DeadlineClock().untilNext(generation, now)),
        arrivals,
        newest.map(this::duplicates).orElse(Map.of()),
        newest.map(Generation::mismatches).orElse(List.of()),
        newest.map(Generation::excuses).orElse(List.of()),
        newest.map(Generation::extensions).orElse(List.of()),
        subject.problems(),
        agents,
        newest.flatMap(generation -> WaitingAgents.of(subject.name().id(), generation)),
        newest.flatMap(generation -> generation.spec().quorum()).isPresent(),
        subject.past(),
        newest.filter(Generation::open).map(agents::died).orElse(Set.of()),
        now,
        gather,
        subject.torn(),
        subject.scope(),
        outdated(agents, Instant.MAX));
  }

  private Predicate<String> outdated(Facts.Registry registry, Instant horizon) {
    return agent -> Present.isEndOutdated(agent, registry, this::lastSeenIndex, horizon);
  }

  private LastSeenIndex lastSeenIndex() {
    if (lastSeenIndex == null) {
      subjects.forEach(subject -> byId.put(subject.name().id(), subject));
      lastSeenIndex =
          new LastSeenIndex(
              seen(subjects),
              id -> seen(otherRuns.withId(id)),
              agent -> otherRuns.waitOf(agent, agents, now),
              wait -> hindsight.ofEarlierWait(subjectOf(wait), wait.generation().orElseThrow()));
    }
    return lastSeenIndex;
  }

  private static List<Map<String, LastSeen>> seen(List<Subject> subjects) {
    return subjects.stream().map(Subject::seen).toList();
  }
}
