package io.agentsync.cli.command;

import static io.agentsync.admin.ProblemPlaces.TOPIC;
import static io.agentsync.admin.ProblemPlaces.current;
import static io.agentsync.admin.ProblemPlaces.place;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.HealthReports;
import io.agentsync.admin.KnownProblem;
import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Delays;
import io.agentsync.admin.ProblemTracker;
import io.agentsync.admin.ProblemTracker.Alarm;
import io.agentsync.admin.ProblemTracker.Changes;
import io.agentsync.admin.ProblemTracker.Reading;
import io.agentsync.admin.ProblemTracker.Standing;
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
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
   * A flapping problem is reported twice, and then only if it lasts, or has been gone for an hour.
   */
  private static final Delays DELAYS =
      new Delays(
          ReportedReasons.QUIET, Duration.ZERO, Duration.ofHours(1), Explanation.TIME_TO_RESTART);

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
  private final ProblemTracker tracker;
  private final List<String> lines = new ArrayList<>();
  private final Set<String> diagnoses = new LinkedHashSet<>();
  private final List<HealthProblem> newAgents = new ArrayList<>();
  private final Set<String> otherCommands = new LinkedHashSet<>();

  /** The places whose problems were only counted, so that their ends are no news either. */
  private final Set<String> unnamed = new HashSet<>();

  private final Set<String> named = new HashSet<>();
  private final Set<String> pastCommands = new LinkedHashSet<>();
  private final Map<String, KnownProblem> before;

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
    KnownProblem missing = before.get(NO_STORE_YET);
    this.checkedBefore =
        (missing == null || missing.ended())
            && (state.isPresent() || (memory.exists() && !before.containsKey(STORE)));
    this.known = new KnownProblems(DELAYS, before);
    this.tracker = new ProblemTracker(known, OVERLAP);
  }

  /** Runs the check. Each combination of store, run and limits has its own state file. */
  static ExitCode run(Invocation call, HealthCheck health) {
    if (!call.forPeople()) {
      throw CommandException.usage(
          "--changes supports only the default output format; remove -o or --json");
    }
    // The keys of runs stay as they are, so that their state files are still found.
    Object scope = call.scope().isJob() ? call.scope().arguments() : call.scope().run();
    List<Object> key =
        new ArrayList<>(List.of(call.location(), scope, health.warnAfter(), health.failAfter()));
    key.addAll(health.required());
    try (ProblemMemory memory = ProblemMemory.open(call, key)) {
      ChangesCheck check = new ChangesCheck(call, health, memory);
      ExitCode code = check.read();
      check.print();
      // Save last: if the process is killed first, the next check repeats the report.
      memory.save(check.places(), check.state);
      return code;
    }
  }

  private ExitCode read() {
    try (AgentSynchronizer synchronizer = call.store().open()) {
      // A job that has been checked before may have been deleted by a cleanup.
      if (!checkedBefore) {
        call.store().requireJob(synchronizer);
      }
      return compare(synchronizer);
    } catch (CommandException e) {
      if (e.code() != ExitCode.STORE) {
        throw e;
      }
      if (checkedBefore) {
        return nothingIsReadable(e);
      }
      noStoreYet(String.valueOf(e.getMessage()));
      if (call.scope().isJob()) {
        return ExitCode.STORE;
      }
      return health.required().isEmpty() ? ExitCode.DONE : ExitCode.FINDINGS;
    } catch (StoreException e) {
      return nothingIsReadable(e);
    }
  }

  /** The location may be a typo, but the first agent may also just not have started. */
  private void noStoreYet(String sentence) {
    unreadable(NO_STORE_YET, "did not exist", sentence);
  }

  private ExitCode nothingIsReadable(RuntimeException failure) {

    unreadable(STORE, "could not be read", String.valueOf(failure.getMessage()));
    return ExitCode.STORE;
  }

  private ExitCode compare(AgentSynchronizer synchronizer) {
    Reports pass = synchronizer.admin().reports().inOnePass();
    Diagnoses diagnosis = pass.diagnoseAll().forPeople();
    waits = diagnosis.waits();
    names = ShownNames.of(waits);
    Roster agents = diagnosis.roster();
    Set<Problem> problems = new LinkedHashSet<>(diagnosis.problems());
    problems.addAll(agents.problems());
    new EmptyReport(call, synchronizer).requireStore(diagnosis);

    HealthReports reports = pass.health();
    Health verdict = reports.verdict(health, diagnosis.toSurvey());
    State last = state.orElse(State.startingAt(health.now().minus(HealthCheck.FORGET_AFTER)));
    Reading read =
        new Reading(reports, health, diagnosis.toSurvey(), agents.agents(), problems, verdict);
    Changes changes = tracker.compare(read, last, state.isPresent());
    verdict.incidents().forEach(this::noteIfUnreported);
    reportAlarms(changes.alarms(), changes.reasons());
    state = Optional.of(changes.reasons().finish(changes.complete()));
    changes.unreadable().forEach(it -> reportUnreadable(it.path() + ": " + it.reason()));
    changes.ends().stream()
        .map(new AllClears(diagnosis, verdict, health.now())::line)
        .forEach(lines::add);

    if (!changes.complete()) {
      return ExitCode.STORE;
    }
    return verdict.healthy() ? ExitCode.DONE : ExitCode.FINDINGS;
  }

  private void noteIfUnreported(Incident incident) {
    Current problem = current(incident, names);
    if (!wasReported(problem.place())) {
      problem.places().stream().filter(it -> !wasReported(it)).forEach(unnamed::add);
    }
  }

  /** A first check does not go through the past of a sync point that is used again and again. */
  private boolean isBeforeFirstCheck(Alarm alarm) {
    return alarm.standing() == Standing.VANISHED
        && state.isEmpty()
        && (alarm.incident().run().run().isEmpty() || !WHOLE_STORE.containsAll(before.keySet()));
  }

  private void reportAlarms(List<Alarm> alarms, ReportedReasons reasons) {
    Map<Incident, Alarm> countable = new LinkedHashMap<>();
    for (Alarm alarm : alarms) {
      if (!alarm.countable()) {
        report(alarm, 1);
      } else if (!isBeforeFirstCheck(alarm)) {
        countable.put(alarm.incident(), alarm);
      }
    }
    for (News news : reasons.add(List.copyOf(countable.keySet()), this::example)) {
      report(Objects.requireNonNull(countable.get(news.incident())), news.times());
    }
    for (Reported each : reasons.takeRepeats()) {
      lines.add(
          "Again (%s since the last report): %s"
              .formatted(Phrases.count(each.repeats(), "time"), each.latest().text()));
      pastCommands.add(each.latest().command());
    }
  }

  /** Adds the line for a problem, which stands for some that have not been reported. */
  private void report(Alarm alarm, long times) {
    HealthProblem problem = alarm.incident().problem();
    String past =
        switch (alarm.standing()) {
          case COUNTS -> "";
          case FORGOTTEN -> "a later run has succeeded";
          case VANISHED -> "since retried or cleaned up";
        };
    lines.add(
        (alarm.worse() ? "Worse: " : "New: ")
            + HealthRow.of(problem, health.now()).sentence(names)
            + errors(alarm.incident())
            + (past.isEmpty() ? "" : " (%s), which no longer counts".formatted(past))
            + (times > 1 ? " (the latest of %d with this reason)".formatted(times) : "")
            + HealthCheck.afterRateLimit(problem, waits).map("; "::concat).orElse(""));
    if (!past.isEmpty()) {
      pastCommands.add(example(alarm.incident()).command());
      return;
    }
    named.addAll(current(alarm.incident(), names).places());
    if (problem.kind() == Kind.AGENT) {
      newAgents.add(problem);
    } else if (problem.kind() == Kind.STORE || problem.isQuiet()) {
      otherCommands.add("diagnose" + ScopeOption.of(problem.scope()));
    } else {
      diagnoses.add(diagnose(problem.id(), problem.scope()));
    }
  }

  private boolean wasReported(String place) {
    KnownProblem earlier = before.get(place);
    return earlier != null && !earlier.message().isEmpty();
  }

  private String errors(Incident incident) {
    Set<String> shown = new HashSet<>();
    return incident.errors().entrySet().stream()
        .filter(it -> shown.add(SameReason.ofError(it.getValue(), incident.run())))
        .limit(MOST_ERRORS)
        .map(
            it ->
                "; %s%s"
                    .formatted(
                        incident.problem().kind() == HealthProblem.Kind.AGENT
                            ? ""
                            : names.inTable(incident.run(), it.getKey()) + ": ",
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

  private Map<String, KnownProblem> places() {
    Map<String, KnownProblem> places = new HashMap<>(known.all());
    places.replaceAll(
        (place, it) ->
            unnamed.contains(place) && !named.contains(place) ? it.withoutMessage() : it);
    return places;
  }

  private void unreadable(String place, String reason, String sentence) {
    if (tracker.nothingIsReadable(place, reason, health.now())) {
      reportUnreadable(sentence);
    }
  }

  private void reportUnreadable(String sentence) {
    lines.add("New: " + sentence);
    otherCommands.add("doctor");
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
      call.answers().printMail(mail);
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
}
