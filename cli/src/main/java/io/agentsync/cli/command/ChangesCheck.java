package io.agentsync.cli.command;

import static io.agentsync.admin.ProblemPlaces.TOPIC;
import static io.agentsync.admin.ProblemPlaces.current;
import static io.agentsync.admin.ProblemPlaces.place;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.HealthReports;
import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Known;
import io.agentsync.admin.KnownProblems.Patience;
import io.agentsync.admin.ProblemPlaces;
import io.agentsync.admin.ReportedReasons;
import io.agentsync.admin.ReportedReasons.Example;
import io.agentsync.admin.ReportedReasons.News;
import io.agentsync.admin.ReportedReasons.Reported;
import io.agentsync.admin.ReportedReasons.State;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.cli.stats.AgentAlarms;
import io.agentsync.cli.stats.HealthRow;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements {@code stats --changes}: prints the problems that have appeared or been resolved since
 * the last check.
 */
final class ChangesCheck {

  /**
   * A flapping problem is reported twice, and then not again until it has been gone for an hour.
   */
  private static final Patience DELAYS =
      new Patience(ReportedReasons.QUIET, Duration.ZERO, Duration.ofHours(1));

  /** Each check looks back a little beyond the previous one, because clocks differ. */
  private static final Duration OVERLAP = Duration.ofMinutes(5);

  private static final int MOST_PAST_COMMANDS = 3;
  private static final int MOST_ERRORS = 3;
  private static final int LONGEST_ERROR = 200;

  /** Keeps an email from cron short enough to read at a glance. */
  private static final int MOST_LINES = 20;

  /** The key under which a completely unreadable store is remembered. */
  private static final String STORE = "store";

  /** The key under which a store is remembered that no agent has created yet. */
  private static final String NO_STORE_YET = "store: missing";

  private static final Set<String> WHOLE_STORE = Set.of(STORE, NO_STORE_YET);

  private final Invocation call;
  private final HealthCheck health;
  private final KnownProblems known;
  private final List<String> lines = new ArrayList<>();
  private final Set<String> diagnoses = new LinkedHashSet<>();
  private final List<HealthProblem> newAgents = new ArrayList<>();
  private final Set<String> otherCommands = new LinkedHashSet<>();

  /** All sync points and agents that can be read, with what became of them. */
  private final Map<String, String> fates = new HashMap<>();

  /** What people call the agents among them. */
  private final Map<String, Text> agentNames = new HashMap<>();

  /** The places whose problems were only counted, so that their ends are no news either. */
  private final Set<String> unnamed = new HashSet<>();

  private final Set<String> named = new HashSet<>();
  private final Set<String> pastCommands = new LinkedHashSet<>();
  private final Map<String, Known> before;

  /** Whether an earlier check has been able to read the store. */
  private final boolean checkedBefore;

  private Optional<State> state;
  private List<WaitStatus> waits = List.of();
  private ShownNames names = ShownNames.STORED;

  private ChangesCheck(Invocation call, HealthCheck health, ProblemMemory memory) {
    this.call = call;
    this.health = health;
    this.before = memory.read();
    this.state = memory.readReasons();
    // The state file of an older version has no reasons, even after a successful check.
    this.checkedBefore =
        state.isPresent()
            || (memory.exists() && Collections.disjoint(before.keySet(), WHOLE_STORE));
    this.known = new KnownProblems(DELAYS, before);
  }

  /** Runs the check. Each combination of store, run and limits has its own state file. */
  static ExitCode run(Invocation call, HealthCheck health, Duration forgetAfter) {
    if (!call.forPeople()) {
      throw CommandException.usage(
          "--changes supports only the default output format; remove -o or --json");
    }
    // The keys of runs stay as they are, so that their state files are still found.
    Object scope = call.scope().isJob() ? call.scope().arguments() : call.scope().run();
    List<Object> key = List.of(call.location(), scope, health.warnAfter(), health.failAfter());
    try (ProblemMemory memory = ProblemMemory.open(call, key)) {
      ChangesCheck check = new ChangesCheck(call, health, memory);
      ExitCode code = check.read(forgetAfter);
      check.print();
      // Save last: if the process is killed first, the next check repeats the report.
      memory.save(check.places(), check.state);
      return code;
    }
  }

  private ExitCode read(Duration forgetAfter) {
    try (AgentSynchronizer synchronizer = call.store().open()) {
      // A job that has been checked before may have been deleted by a cleanup.
      if (!checkedBefore) {
        call.store().requireJob(synchronizer);
      }
      return compare(synchronizer, forgetAfter);
    } catch (CommandException e) {
      if (e.code() != ExitCode.STORE) {
        throw e;
      }
      if (checkedBefore) {
        return nothingIsReadable(e);
      }
      noStoreYet(String.valueOf(e.getMessage()));
      return call.scope().isJob() ? ExitCode.STORE : ExitCode.DONE;
    } catch (StoreException e) {
      return nothingIsReadable(e);
    }
  }

  /** The location may be a typo, but the first agent may also just not have started. */
  private void noStoreYet(String sentence) {
    unreadable(NO_STORE_YET, "did not exist", sentence);
  }

  private ExitCode nothingIsReadable(RuntimeException failure) {
    known.keep(place -> true, health.now());
    unreadable(STORE, "could not be read", String.valueOf(failure.getMessage()));
    return ExitCode.STORE;
  }

  private ExitCode compare(AgentSynchronizer synchronizer, Duration forgetAfter) {
    Reports pass = synchronizer.admin().reports().inOnePass();
    Diagnoses diagnosis = pass.diagnoseAll().forPeople();
    waits = diagnosis.waits();
    names = ShownNames.of(waits);
    Roster agents = diagnosis.roster();
    Set<Problem> problems = new LinkedHashSet<>(diagnosis.problems());
    problems.addAll(agents.problems());
    // A script may have written journals by hand, without a store around them.
    if (diagnosis.points().isEmpty() && agents.agents().isEmpty() && problems.isEmpty()) {
      new EmptyReport(call, synchronizer).noStore().ifPresent(this::noStoreYet);
    }
    HealthReports reports = pass.health();
    List<Incident> present = health.incidents(diagnosis);
    boolean healthy = reports.current(present, diagnosis, forgetAfter).isEmpty();
    State last = state.orElse(State.startingAt(health.now().minus(HealthCheck.FORGET_AFTER)));
    List<Incident> vanished =
        reports.vanishedSince(last.checked().minus(OVERLAP), diagnosis, problems);

    ReportedReasons reasons = new ReportedReasons(last, health.now());
    reportNews(present, vanished, reasons);
    reasons.noteEnded(diagnosis.agents());
    state = Optional.of(reasons.finish(problems.isEmpty()));
    for (Problem each : problems) {
      unreadable(each.path(), each.reason(), each.path() + ": " + each.reason());
    }
    reportEnds(diagnosis, agents, problems.isEmpty());
    return !problems.isEmpty() ? ExitCode.STORE : healthy ? ExitCode.DONE : ExitCode.FINDINGS;
  }

  private void reportNews(
      List<Incident> present, List<Incident> vanished, ReportedReasons reasons) {
    List<Incident> fresh = new ArrayList<>();
    for (Incident each : present) {
      Current problem = current(each.problem(), names);
      boolean newHere = known.add(problem, health.now());
      boolean newFailure = reasons.isNewFailure(each);
      boolean over = each.endedAt().isPresent();
      // The state file of an older version knows only places.
      boolean isNew = (over && state.isPresent()) ? newFailure : newHere;
      Known earlier = before.get(problem.place());
      boolean reported = earlier != null && !earlier.message().isEmpty();
      boolean relapse = earlier != null && reported && earlier.ended();
      if (!reported) {
        unnamed.addAll(problem.places());
      }
      if (isNew && each.run().run().isEmpty() && (!over || relapse)) {
        report(new News(each, 1), false);
      } else if (isNew) {
        fresh.add(each);
      }
    }
    Set<Incident> gone = new HashSet<>(vanished);
    boolean knowsNoPlace = WHOLE_STORE.containsAll(before.keySet());
    for (Incident each : vanished) {
      // A first check does not go through the past of a sync point that is used again and again.
      if (reasons.isNewFailure(each)
          && (state.isPresent() || (knowsNoPlace && each.run().run().isPresent()))) {
        fresh.add(each);
      }
    }
    for (News news : reasons.add(fresh, this::example)) {
      report(news, gone.contains(news.incident()));
    }
    for (Reported each : reasons.takeRepeats()) {
      lines.add(
          "Again (%s since the last report): %s"
              .formatted(Phrases.count(each.repeats(), "time"), each.latest().text()));
      pastCommands.add(each.latest().command());
    }
  }

  private void report(News news, boolean vanished) {
    HealthProblem problem = news.incident().problem();
    lines.add(
        "New: "
            + HealthRow.of(problem, health.now()).sentence(names)
            + errors(news.incident())
            + (vanished ? " (since retried or cleaned up)" : "")
            + (news.times() > 1
                ? " (the latest of %d with this reason)".formatted(news.times())
                : "")
            + HealthCheck.afterRateLimit(problem, waits).map("; "::concat).orElse(""));
    if (vanished) {
      pastCommands.add(example(news.incident()).command());
      return;
    }
    named.addAll(current(problem, names).places());
    if (problem.kind() == Kind.AGENT) {
      newAgents.add(problem);
    } else {
      diagnoses.add(diagnose(problem.id(), problem.scope()));
    }
  }

  private String errors(Incident incident) {
    Set<String> shown = new HashSet<>();
    return incident.errors().entrySet().stream()
        .filter(it -> shown.add(SameReason.ofError(it.getValue(), incident.run())))
        .limit(MOST_ERRORS)
        .map(
            it ->
                "; %s: %s"
                    .formatted(
                        names.inTable(incident.run(), it.getKey()),
                        FreeText.truncate(it.getValue(), LONGEST_ERROR).replaceAll("\\s+", " ")))
        .collect(Collectors.joining());
  }

  private Example example(Incident incident) {
    HealthProblem problem = incident.problem();
    return new Example(
        names.show(Text.format("%s%s%s", subjectOf(problem), TOPIC, problem.message())).toString(),
        problem.kind() == Kind.AGENT
            ? AgentAlarms.command(problem, problem.scope())
            : "explain " + problem.id() + ScopeOption.of(problem.scope()));
  }

  private static Text subjectOf(HealthProblem problem) {
    boolean isProgram = problem.kind() == Kind.AGENT && Programs.standsForProgram(problem.id());
    return Text.of(isProgram ? "" : place(problem.kind(), ""), problem.name());
  }

  private Map<String, Known> places() {
    Map<String, Known> places = new HashMap<>(known.all());
    places.replaceAll(
        (place, it) ->
            unnamed.contains(place) && !named.contains(place)
                ? new Known(
                    it.severity(),
                    it.agents(),
                    it.causes(),
                    it.told(),
                    it.seen(),
                    it.ended(),
                    it.relapsed(),
                    "")
                : it);
    return places;
  }

  private void reportEnds(Diagnoses diagnosis, Roster agents, boolean complete) {
    for (AgentEntry agent : agents.agents()) {
      String place = place(Kind.AGENT, agent.name().label());
      fates.put(place, agent.canceled() ? " (canceled)" : "");
      agentNames.put(place, agent.name().asAgent());
    }
    Set<String> undecided = new HashSet<>();
    Set<String> failed = new HashSet<>();
    Set<Scope> failedScopes = new HashSet<>();
    for (WaitDiagnosis each : diagnosis.points()) {
      SyncStatus point = each.status();
      String place = place(Kind.SYNC_POINT, each.point().name().label());
      fates.put(place, fate(each.point()));
      boolean collected = each.point().gather().map(GatherStatus::collected).orElse(true);
      if ((point.state() != SyncState.COMPLETED || !collected) && !each.point().calledOff()) {
        // Agents may meet there again, but have not yet.
        undecided.add(place);
      }
      if (each.point().countsAs(SyncState.ERROR)) {
        // The failure of a wait does not resolve its findings.
        failed.add(place);
        failedScopes.add(each.point().scope());
      }
    }
    for (AgentTrouble agent : diagnosis.agents()) {
      // Nor does it resolve the trouble of an agent, although the wait is now reported instead.
      if (agent.concern() != AgentTrouble.Concern.NONE || failedScopes.contains(agent.worksIn())) {
        String place = place(Kind.AGENT, agent.name().label());
        undecided.add(place);
        undecided.add(place + TOPIC + HealthProblem.QUIET);
      }
    }
    known.keep(
        place ->
            undecided.contains(place)
                || failed.contains(subject(place))
                || (!complete && mayBeHidden(place)),
        health.now());
    known.finish(health.now()).forEach(this::end);
  }

  /** One damaged file must not keep the problems of all later runs in the state for good. */
  private boolean mayBeHidden(String place) {
    Known earlier = before.get(place);
    return isGone(place)
        && earlier != null
        && earlier.told().plus(ReportedReasons.LONGEST_DOUBT).isAfter(health.now());
  }

  private void unreadable(String place, String reason, String sentence) {
    if (known.add(ProblemPlaces.unreadable(place, reason), health.now())) {
      lines.add("New: " + sentence);
      otherCommands.add("doctor");
    }
  }

  /** What a cleanup has removed has not been resolved, and is no news. */
  private void end(String place, Known problem) {
    // A program that was running has not been cleaned up, but has ended.
    boolean wasRunning = place.endsWith(TOPIC + HealthProblem.QUIET);
    if (!problem.message().isEmpty() && (wasRunning || !isGone(place))) {
      lines.add(
          "Resolved: "
              + shownSubject(place)
              + TOPIC
              + problem.message()
              + fates.getOrDefault(place, ""));
    }
  }

  private void print() {
    if (lines.isEmpty()) {
      return;
    }
    List<CharSequence> mail = new ArrayList<>();
    mail.add("Store: " + call.location());
    List<String> steps = nextSteps();
    // The store and the number of further lines take one line each.
    int room = MOST_LINES - 2 - Math.max(1, steps.size());
    lines.stream().limit(room).forEach(mail::add);
    if (lines.size() > room) {
      mail.add("and %d more".formatted(lines.size() - room));
    }
    for (String step : steps) {
      // Name the store, because the reader of the email will paste this into another shell.
      mail.add(
          Text.format(
              "What to do: %s %s", Text.syncDiag(Scope.NONE).withStore(call.location()), step));
    }
    call.answers().requireReader();
    try {
      call.answers().printLines(mail);
    } catch (OutputException e) {
      // The problems have not been reported, so they must not be remembered as if they had.
      throw new CommandException(ExitCode.STORE, "cannot write the output: " + e.reason());
    }
  }

  /** Returns the commands that together print the remedies of all new problems. */
  private List<String> nextSteps() {
    Stream<String> first =
        diagnoses.size() < 2 ? diagnoses.stream() : Stream.of(diagnose("--all", call.scope()));
    return Stream.of(
            first,
            AgentAlarms.commands(newAgents, call.scope()).stream(),
            otherCommands.stream(),
            pastCommands.stream().limit(MOST_PAST_COMMANDS))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  private static String diagnose(String what, Scope scope) {
    return "diagnose " + what + ScopeOption.of(scope);
  }

  /** Returns whether a sync point or an agent is no longer in the store. */
  private boolean isGone(String place) {
    return Stream.of(Kind.values()).anyMatch(kind -> place.startsWith(place(kind, "")))
        && !fates.containsKey(subject(place));
  }

  private String fate(WaitStatus wait) {
    if (wait.calledOff()) {
      return " (" + wait.standing().name().toLowerCase(Locale.ROOT) + ")";
    }
    SyncStatus point = wait.status();
    String when = point.endedAt().map(end -> " " + TimeText.ago(end, health.now())).orElse("");
    return point.outcome().map(outcome -> " (%s%s)".formatted(wait.word(), when)).orElse("");
  }

  /** The program of a job may be gone by now, so only its place says whose it was. */
  private String shownSubject(String place) {
    String subject = subject(place);
    String program = place(Kind.AGENT, Programs.AGENT + " ");
    if (subject.startsWith(program)) {
      return ShownNames.PROGRAM + " " + subject.substring(program.length());
    }
    Text agent = agentNames.get(subject);
    return agent == null ? subject : place(Kind.AGENT, names.show(agent).toString());
  }

  private static String subject(String place) {
    int topic = place.indexOf(TOPIC);
    return topic < 0 ? place : place.substring(0, topic);
  }
}
