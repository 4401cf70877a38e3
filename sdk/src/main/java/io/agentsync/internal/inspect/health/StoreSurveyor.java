package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.CauseRanking;
import io.agentsync.internal.diagnosis.Desertions;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.FormerWorkers;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.SettledJob;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.SubjectReader;
import io.agentsync.internal.inspect.WhereaboutsCollector;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.QuietTeam;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.StoreSnapshot;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.Troubles;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Surveys or diagnoses all waits of a run, a job or a whole store in one pass. */
public final class StoreSurveyor {

  private final TimeSource time;
  private final Audience audience;
  private final SubjectReader subjects;
  private final Supplier<Optional<String>> writeObstacle;

  /** Creates a surveyor that shares what an inspector remembers of the store. */
  public StoreSurveyor(
      TimeSource time,
      Audience audience,
      StoreInspector inspector,
      Supplier<Optional<String>> writeObstacle) {
    this.writeObstacle = writeObstacle;
    this.time = time;
    this.audience = audience;
    this.subjects = inspector.subjects();
  }

  /** Returns the newest generations of all sync points, and their causes. */
  public StoreReport survey(JobIndex jobs) {
    return survey(new Pass(jobs, false, false), any -> {});
  }

  /** Returns the same with all else that the health check judges. */
  public StoreReport surveyWithAgents(JobIndex jobs) {
    return survey(new Pass(jobs, false, true), any -> {});
  }

  /** Returns the same with what the agents are doing, from the same reads. */
  public StoreSnapshot snapshot(JobIndex jobs) {
    Pass pass = new Pass(jobs, false, true);
    WhereaboutsCollector places = pass.examination.whereabouts();
    StoreReport found = survey(pass, read -> places.add(read.subjects()));
    List<AgentEntry> agents = found.roster().agents();
    if (jobs.covered().run().isPresent()
        && agents.stream().anyMatch(it -> it.worksIn().run().isEmpty())) {
      // An agent outside all runs may be waiting in any of them.
      List<Space> others = new ArrayList<>(jobs.runs());
      others.removeAll(pass.spaces);
      subjects
          .read(jobs.view().whole(others), others, false)
          .forEach(it -> places.add(it.subjects()));
    }
    return new StoreSnapshot(
        found,
        pass.examination.activities(agents.stream().map(AgentEntry::name).toList()),
        places.result(
            WaitStatus.gathers(found.points()).stream().filter(it -> it.scope().isJob()).toList(),
            Team.among(found.points())));
  }

  private StoreReport survey(Pass pass, Consumer<Examined> each) {
    List<WaitStatus> found = new ArrayList<>();
    List<WaitDiagnosis> withWarnings = new ArrayList<>();
    pass.run(
        read -> {
          each.accept(read);
          read.subjects().forEach(it -> found.add(read.diagnoser().describe(it, audience)));
          if (pass.withAgents) {
            boolean all = !read.diagnoser().hasWholeRegistry();
            diagnoseEach(read, it -> all || mayHaveFindings(it)).stream()
                .filter(WaitDiagnosis::hasFurtherWarning)
                .forEach(withWarnings::add);
          }
        },
        job -> found.addAll(job.waits()));
    withWarnings.addAll(pass.settledWarnings);
    return pass.report(found, found, withWarnings, worstFirst(pass.causes));
  }

  /** Spares a survey the diagnoses of the waits that have ended without anything unusual. */
  private static boolean mayHaveFindings(Subject subject) {
    return subject
        .newest()
        .filter(it -> it.open() || !it.mismatches().isEmpty() || it.hasRepeatedArrivals())
        .isPresent();
  }

  /**
   * Diagnoses all sync points in a run, a job or the whole store.
   *
   * @param wanted selects the diagnoses to return, which take much memory in a large store
   * @param reword adapts the causes to their reader
   */
  public StoreReport diagnoseAll(
      JobIndex jobs, Predicate<WaitDiagnosis> wanted, UnaryOperator<List<Explanation>> reword) {
    List<WaitDiagnosis> found = new ArrayList<>();
    List<Desertion> deserted = new ArrayList<>();
    Consumer<List<WaitDiagnosis>> keep =
        all -> {
          all.stream().filter(wanted).forEach(found::add);
          all.forEach(it -> it.point().desertion().ifPresent(deserted::add));
        };
    Pass pass = new Pass(jobs, true, true);
    List<WaitStatus> unsettled = new ArrayList<>();
    pass.run(
        read -> {
          List<WaitDiagnosis> each = diagnoseEach(read, any -> true);
          each.forEach(it -> unsettled.add(it.point()));
          keep.accept(each);
        },
        job -> keep.accept(job.diagnoses()));
    Stream<Explanation> givenUp =
        Desertion.news(deserted.stream(), time.now().wall()).stream().map(Desertions::withEnding);
    return pass.report(
        found.stream().map(WaitDiagnosis::point).toList(),
        unsettled,
        found,
        reword.apply(Stream.concat(worstFirst(pass.causes).stream(), givenUp).toList()));
  }

  /** Diagnoses one job for the cache. Its causes are neither ranked nor worded for a reader. */
  public StoreReport ofJob(JobIndex job) {
    List<WaitDiagnosis> diagnoses = new ArrayList<>();
    Pass pass = new Pass(job, true, true);
    pass.run(read -> diagnoses.addAll(diagnoseEach(read, any -> true)), settled -> {});
    Troubles all = new Troubles(pass.causes, pass.agents.finish(pass.examination, _ -> false));
    return new StoreReport(
        job.covered().run(),
        diagnoses.stream().map(WaitDiagnosis::point).toList(),
        diagnoses,
        all,
        all,
        pass.examination.roster(),
        List.of(),
        List.of(),
        List.of(),
        pass.unreadable,
        pass.damage,
        pass.agents.lastFailedRuns());
  }

  private List<WaitDiagnosis> diagnoseEach(Examined read, Predicate<Subject> wanted) {
    Map<String, List<Explanation>> byPoint = new HashMap<>();
    for (Explanation each : read.causes()) {
      for (String id : each.syncIds()) {
        byPoint.computeIfAbsent(id, its -> new ArrayList<>()).add(each);
      }
    }
    List<WaitDiagnosis> found = new ArrayList<>();
    for (Subject subject : read.subjects().stream().filter(wanted).toList()) {
      List<Explanation> own = byPoint.getOrDefault(subject.name().id(), List.of());
      found.add(read.diagnoser().diagnose(subject, own, false, audience));
    }
    return found;
  }

  /** One pass over the spaces that a report covers. */
  private final class Pass {
    final List<Explanation> causes = new ArrayList<>();
    final List<Problem> unreadable = new ArrayList<>();
    final List<Problem> damage = new ArrayList<>();
    final List<WaitDiagnosis> settledWarnings = new ArrayList<>();
    final Examination examination;
    private final JobIndex jobs;
    private final List<Space> spaces;
    private final TroubledAgents agents;
    private final DroppedGuests guests;
    private final boolean withAgents;
    private final List<HealthProblem> quiet = new ArrayList<>();
    private int next;

    /** Prepares a pass, given whether the sync points are diagnosed themselves. */
    Pass(JobIndex jobs, boolean diagnoses, boolean withAgents) {
      this.jobs = jobs;
      this.spaces = jobs.spaces();
      this.withAgents = withAgents;
      StoreView whole = jobs.view().whole();
      examination =
          new Examination(
              whole,
              time,
              jobs,
              new FormerWorkers(subjects, whole),
              (view, some) -> subjects.read(view, some, diagnoses));
      agents = new TroubledAgents(whole, time, jobs);
      guests = new DroppedGuests(whole, jobs, time.now().wall());
    }

    /** Passes on the spaces in their order, whether they have to be read or are settled. */
    void run(Consumer<Examined> each, Consumer<SettledJob> eachSettled) {
      passSettled(eachSettled);
      examination.examine(
          jobs.unsettled(spaces),
          read -> {
            unreadable.addAll(read.problems());
            read.subjects().forEach(it -> damage.addAll(it.problems()));
            causes.addAll(read.causes());
            each.accept(read);
            if (withAgents) {
              agents.add(read);
              guests.add(read);
              read.diagnoser().quietProgram(SyncSpaces.scopeOf(read.space())).ifPresent(quiet::add);
            }
            next++;
            passSettled(eachSettled);
          });
    }

    private void passSettled(Consumer<SettledJob> each) {
      for (; next < spaces.size(); next++) {
        SettledJob job = jobs.settled(spaces.get(next)).orElse(null);
        if (job == null) {
          return;
        }
        SettledJob.Troubles troubles = job.troubles();
        causes.addAll(troubles.causes());
        agents.addKnown(troubles);
        settledWarnings.addAll(troubles.withWarnings());
        each.accept(job);
      }
    }

    /**
     * Returns the report, whose only problems so far are those that no cause or troubled agent
     * shows.
     *
     * @param current at least the waits of the jobs and runs that are not settled
     */
    StoreReport report(
        List<WaitStatus> waits,
        List<WaitStatus> current,
        List<WaitDiagnosis> diagnoses,
        List<Explanation> found) {
      Roster roster = withAgents ? examination.roster() : Roster.EMPTY;
      List<Team> cleanedUp = cleanedUpTeams(roster, current);
      List<Team> teams = Stream.concat(Team.among(current).stream(), cleanedUp.stream()).toList();
      Troubles all =
          new Troubles(
              found,
              withAgents
                  ? agents.finish(examination, it -> guests.takeOver(it, teams))
                  : List.of());
      List<HealthProblem> problems = new ArrayList<>();
      List<QuietTeam> quietTeams = List.of();
      if (withAgents) {
        writeObstacle
            .get()
            .ifPresent(it ->
                problems.add(
                    HealthProblem.ofStore(
                        HealthProblem.Type.UNWRITABLE_STORE, jobs.view().location(), it)));
        StandstillFinder finder =
            new StandstillFinder(
                examination, roster, jobs.covered(), current, teams, time.now().wall());
        problems.addAll(finder.problems(quiet));
        problems.addAll(guests.problems(examination, roster, teams));
        quietTeams = finder.quietTeams();
      }
      return new StoreReport(
          jobs.covered().run(),
          waits.stream().map(it -> it.withFailures(all.agents())).toList(),
          diagnoses,
          all,
          Grouping.events(all, waits),
          roster,
          quietTeams,
          cleanedUp,
          problems,
          unreadable,
          damage,
          agents.lastFailedRuns());
    }

    /** A job is cleaned up only as a whole, and never while one of its agents is running. */
    private List<Team> cleanedUpTeams(Roster roster, List<WaitStatus> waits) {
      Map<Scope, Set<String>> running = new LinkedHashMap<>();
      for (AgentEntry agent : roster.agents()) {
        Scope scope = agent.worksIn();
        if (!scope.isJob()
            && agent.info().liveness() != Liveness.DEAD
            && (jobs.covered().run().isEmpty() || jobs.covered().equals(scope))) {
          running.computeIfAbsent(scope, any -> new HashSet<>()).add(agent.info().agentId());
        }
      }
      List<Team> teams = new ArrayList<>();
      running.forEach((scope, names) ->
          examination.cleanedUpTeams(scope, waits).stream()
              .filter(it -> !Collections.disjoint(it.everyone(), names))
              .forEach(teams::add));
      return teams;
    }
  }

  private List<Explanation> worstFirst(List<Explanation> causes) {
    return CauseRanking.worstFirst(causes, time.now().wall()).stream()
        .map(it -> it.to(audience))
        .toList();
  }
}
