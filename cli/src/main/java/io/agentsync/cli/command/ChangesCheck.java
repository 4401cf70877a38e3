package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Known;
import io.agentsync.admin.KnownProblems.Patience;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.cli.stats.HealthRow;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.ShellWord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements {@code stats --changes}: prints the problems that have appeared or been resolved since
 * the last check.
 */
final class ChangesCheck {

  /**
   * A job that fails every night is reported every night, but one that fails every minute is
   * reported only once in 12 hours. A flapping problem is reported twice, and then not again until
   * it has been gone for an hour.
   */
  private static final Patience DELAYS =
      new Patience(Duration.ofHours(12), Duration.ZERO, Duration.ofHours(1));

  /** Keeps an email from cron short enough to read at a glance. */
  private static final int MOST_LINES = 20;

  /** The key under which a completely unreadable store is remembered. */
  private static final String STORE = "store";

  /** Separates the place of a sync point from its topic; no name contains it. */
  private static final String TOPIC = ": ";

  private final Invocation call;
  private final HealthCheck health;
  private final KnownProblems known;
  private final List<String> lines = new ArrayList<>();
  private final Set<String> diagnoses = new LinkedHashSet<>();
  private final Set<String> otherCommands = new LinkedHashSet<>();

  /** All sync points and agents that can be read, with what became of them. */
  private final Map<String, String> fates = new HashMap<>();

  private ChangesCheck(Invocation call, HealthCheck health, KnownProblems known) {
    this.call = call;
    this.health = health;
    this.known = known;
  }

  /** Runs the check. Each combination of store, run and limits has its own state file. */
  static ExitCode run(Invocation call, HealthCheck health) {
    if (!call.forPeople()) {
      throw CommandException.usage(
          "--changes supports only the default output format; remove -o or --json");
    }
    // The keys of runs stay as they are, so that their state files are still found.
    Object scope = call.scope().isJob() ? call.scope().arguments() : call.scope().run();
    List<Object> key = List.of(call.location(), scope, health.warnAfter(), health.failAfter());
    try (ProblemMemory memory = ProblemMemory.open(call, key)) {
      ChangesCheck check = new ChangesCheck(call, health, new KnownProblems(DELAYS, memory.read()));
      ExitCode code;
      try (AgentSynchronizer synchronizer = call.open()) {
        // A job that has been checked before may have been deleted by a cleanup.
        if (!memory.exists()) {
          call.requireJob(synchronizer);
        }
        code =
            check.compare(
                synchronizer.admin().reports().diagnoseAll(),
                synchronizer.admin().reports().agents());
      } catch (CommandException | StoreException e) {
        if (e instanceof CommandException && !memory.exists()) {
          if (call.scope().isJob()) {
            throw e;
          }

          // No agent has created the store yet.
          return ExitCode.DONE;
        }
        code = check.nothingIsReadable(String.valueOf(e.getMessage()));
      }
      check.print();
      // Save last: if the process is killed first, the next check repeats the report.
      memory.save(check.known.all());
      return code;
    }
  }

  private ExitCode nothingIsReadable(String reason) {
    known.keep(place -> true, health.now());
    unreadable(STORE, "could not be read", reason);
    return ExitCode.STORE;
  }

  private ExitCode compare(Diagnoses diagnosis, Roster agents) {
    List<HealthProblem> unhealthy = health.problems(diagnosis, agents.agents());
    for (HealthProblem each : unhealthy) {
      if (begin(current(each), HealthRow.of(each, health.now()).sentence())) {
        if (each.kind() == Kind.AGENT) {
          otherCommands.add("registry" + ScopeOption.of(ScopedName.registryOf(call.scope())));
        } else {
          diagnoses.add(diagnose(each.id(), each.scope()));
        }
      }
    }
    for (AgentEntry agent : agents.agents()) {
      fates.put(place(Kind.AGENT, agent.name().label()), agent.canceled() ? " (canceled)" : "");
    }
    Set<Problem> problems = new LinkedHashSet<>(diagnosis.problems());
    problems.addAll(agents.problems());
    for (Problem each : problems) {
      unreadable(each.path(), each.reason(), each.path() + ": " + each.reason());
    }
    Set<String> undecided = new HashSet<>();
    for (WaitDiagnosis each : diagnosis.points()) {
      SyncStatus point = each.status();
      String place = place(Kind.SYNC_POINT, each.point().name().label());
      fates.put(place, fate(each.point()));
      if (point.state() != SyncState.COMPLETED && !each.point().calledOff()) {
        // Agents may meet there again, but have not yet.
        undecided.add(place);
      }
    }
    known.keep(
        place -> undecided.contains(place) || (!problems.isEmpty() && isGone(place)), health.now());
    known.finish(health.now()).forEach(this::end);
    return !problems.isEmpty()
        ? ExitCode.STORE
        : unhealthy.isEmpty() ? ExitCode.DONE : ExitCode.FINDINGS;
  }

  private void unreadable(String place, String reason, String sentence) {
    Current problem =
        new Current(place, Set.of(place), Severity.ERROR, Set.of(), Optional.empty(), reason);
    if (begin(problem, sentence)) {
      otherCommands.add("doctor");
    }
  }

  /** Reports a problem if it is new, and returns whether it is. */
  private boolean begin(Current problem, String sentence) {
    boolean isNew = known.add(problem, health.now());
    if (isNew) {
      lines.add("New: " + sentence);
    }
    return isNew;
  }

  private void end(String place, Known problem) {
    if (!problem.message().isEmpty()) {
      lines.add(
          "%s: %s%s%s%s"
              .formatted(
                  isGone(place) ? "Removed" : "Resolved",
                  subject(place),
                  TOPIC,
                  problem.message(),
                  fates.getOrDefault(place, "")));
    }
  }

  private void print() {
    if (lines.isEmpty()) {
      return;
    }
    List<String> mail = new ArrayList<>();
    mail.add("Store: " + call.location());
    List<String> steps = nextSteps();
    // The store and the number of further lines take one line each.
    int room = MOST_LINES - 2 - Math.max(1, steps.size());
    mail.addAll(lines.subList(0, Math.min(room, lines.size())));
    if (lines.size() > room) {
      mail.add("and %d more".formatted(lines.size() - room));
    }
    for (String step : steps) {
      // Name the store, because the reader of the email will paste this into another shell.
      mail.add(
          "What to do: sync-diag --store %s %s".formatted(ShellWord.of(call.location()), step));
    }
    call.requireReader();
    try {
      call.printLines(mail);
    } catch (OutputException e) {
      // The problems have not been reported, so they must not be remembered as if they had.
      throw new CommandException(ExitCode.STORE, "cannot write the output: " + e.reason());
    }
  }

  /** Returns the commands that together print the remedies of all new problems. */
  private List<String> nextSteps() {
    Stream<String> first =
        diagnoses.size() < 2 ? diagnoses.stream() : Stream.of(diagnose("--all", call.scope()));
    return Stream.concat(first, otherCommands.stream()).toList();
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
    return point.outcome().map(outcome -> " (%s%s)".formatted(outcome, when)).orElse("");
  }

  private static Current current(HealthProblem problem) {
    String topic = problem.topic().isEmpty() ? "" : TOPIC + problem.topic();
    Function<String, String> key =
        id -> place(problem.kind(), new ScopedName(id, problem.scope()).label()) + topic;
    return new Current(
        key.apply(problem.id()),
        problem.ids().stream().map(key).collect(Collectors.toSet()),
        problem.severity(),
        problem.agents(),
        problem.failedAt(),
        problem.message());
  }

  /** Returns the key of a sync point or agent. These keys are part of the state file's format. */
  private static String place(Kind kind, String name) {
    return (kind == Kind.AGENT ? "agent " : "sync point ") + name;
  }

  private static String subject(String place) {
    int topic = place.indexOf(TOPIC);
    return topic < 0 ? place : place.substring(0, topic);
  }
}
