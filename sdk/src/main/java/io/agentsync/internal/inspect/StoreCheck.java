package io.agentsync.internal.inspect;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.JournalHistory;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.machine.PlatformLimits;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.machine.TimeNamespace;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.Domain;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether a store is fit to be shared: its place, the clock, and whether all that it holds
 * can be read.
 *
 * @param store the store
 * @param time the clock of this process
 */
public record StoreCheck(JournalStore store, TimeSource time) {

  private static final Instant EARLIEST = Instant.parse("2025-01-01T00:00:00Z");

  /**
   * Runs all checks, given what was read of the registry.
   *
   * @param scope the caller's job or run, to which its cleanup is limited
   * @param removable finds the sessions that this cleanup would remove
   */
  public List<Check> run(RegistrySurvey registry, Scope scope, Supplier<Set<String>> removable) {
    List<Check> checks = placeAndPlatform();
    if (scope.isJob()) {
      checks.replaceAll(StoreCheck::forJob);
    }
    checks.add(clock(registry));
    checks.add(journals());
    StoreView view = StoreView.of(store).whole();
    checks.add(tombstones(view));
    sharedIds(view).ifPresent(checks::add);
    jobs(view).ifPresent(checks::add);
    largeResults(view).ifPresent(checks::add);
    checks.add(sessions(scope, removable));
    checks.add(
        readable(
            "agents",
            "all readable (%d checked)".formatted(registry.agents().size()),
            registry.problems(),
            "find out which other program is writing to the store; an agent that registers again gets a fresh registration"));
    return checks;
  }

  /** Checks the place, and warns of this machine's limits. The store need not exist. */
  public List<Check> place() {
    List<Check> checks = placeAndPlatform();
    if (store.onOneMachine()) {
      Check clock = clock(new RegistrySurvey(List.of(), List.of()));
      if (clock.grade() != Check.Grade.OK) {
        checks.add(clock);
      }
    }
    return checks;
  }

  private List<Check> placeAndPlatform() {
    List<Check> checks =
        new ArrayList<>(store instanceof StoreCheckup place ? place.checkUp() : List.of());
    PlatformLimits.ofPlatform().map(StoreCheck::platform).ifPresent(checks::add);
    return checks;
  }

  /** The cleanup of a job removes no leftover files. */
  private static Check forJob(Check check) {
    return check.name().equals("leftovers") && check.grade() == Check.Grade.WARNING
        ? Check.warning(check.name(), check.found(), "outside any job, run: sync-diag cleanup")
        : check;
  }

  private static Check platform(PlatformLimits limits) {
    return Check.warning(
        "platform",
        "agent-sync has not been tested on %s itself, and offers less there: %s"
            .formatted(limits.platform(), String.join("; ", limits.missing())),
        "nothing to do, unless you need one of these features; they all work on Linux outside a sandbox");
  }

  private Check clock(RegistrySurvey registry) {
    if (time instanceof StoreClock shared) {
      return serverClock(shared);
    }
    Moment now = time.now();
    if (now.wall().isBefore(EARLIEST)) {
      return Check.warning(
          "clock",
          "the system clock reads %s, so reports show wrong times; deadlines are not affected"
              .formatted(now.wall()),
          "set the system clock");
    }
    if (TimeNamespace.hasOwnClock()) {
      return Check.warning(
          "clock",
          "this process is in a time namespace whose clock may differ from the machine's, so across"
              + " its boundary, heartbeats have no age and waits may time out late",
          "start the container without clock offsets, or in the host's time namespace");
    }
    Optional<String> container = containerWithBootId(registry, now);
    if (container.isPresent()) {
      return Check.warning(
          "clock",
          ("the container %s has its own boot ID, so its times and processes cannot be compared with"
                  + " those outside: across its boundary, heartbeats have no age, waits may time out"
                  + " late, and a reboot is not noticed")
              .formatted(container.get()),
          "run all agents and checks of this store on the same side, or use a store on a server");
    }
    return now.domain().filter(SystemTime::isShared).isPresent()
        ? Check.ok(
            "clock", "deadlines use a monotonic clock shared by all processes on this machine")
        : Check.warning(
            "clock",
            "processes on this machine do not share a monotonic clock, so each one times a deadline"
                + " from when it first reads the record",
            "nothing to do; waits may time out slightly late");
  }

  /** Returns the name of such a container, if this process or a registered agent is in one. */
  private Optional<String> containerWithBootId(RegistrySurvey registry, Moment now) {
    AgentReader agents = new AgentReader(store, time);
    Stream<Moment> registered =
        registry.agents().stream()
            .flatMap(it -> agents.registration(it.agentId()).stream())
            .map(Registration::lastSeen);
    return Stream.concat(Stream.of(now), registered)
        .flatMap(it -> it.domain().flatMap(Domain::mountedIn).stream())
        .findFirst();
  }

  private static Check serverClock(StoreClock clock) {
    clock.refresh(StoreClock.MAX_AGE);
    if (!clock.hasReading()) {
      return Check.warning(
          "clock",
          "the server does not reveal its time to this client, so the age of records from other"
              + " machines is unknown",
          "use credentials that may write to the store");
    }
    Duration ahead = Duration.between(clock.now().wall(), clock.localNow().wall());
    Duration apart = Duration.ofSeconds(ahead.abs().plusMillis(500).toSeconds());
    String offset =
        "; this machine's clock is %s %s it"
            .formatted(Durations.format(apart), ahead.isNegative() ? "behind" : "ahead of");
    return Check.ok(
        "clock", "all machines use the server's clock" + (apart.toSeconds() > 1 ? offset : ""));
  }

  private Check journals() {
    StoreView view = StoreView.of(store).wholeWithHistory();
    JournalHistory history = new JournalHistory(view);
    List<Problem> problems = new ArrayList<>();
    List<String> empty = new ArrayList<>();
    int names = 0;
    int gathers = 0;
    try {
      for (Space space : spaces(view)) {
        Set<JournalName> known = new TreeSet<>(view.list(space, problems::add));
        known.addAll(view.archived(space));
        for (JournalName name : known) {
          JournalHistory.Found found = history.read(name);
          problems.addAll(found.unreadable());
          problems.addAll(found.damaged());
          empty.addAll(found.empty());
          names += SyncSpaces.isGather(name) ? 0 : 1;
          gathers += SyncSpaces.isGather(name) ? 1 : 0;
        }
      }
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
    if (problems.isEmpty() && !empty.isEmpty()) {
      return Check.warning(
          "journals",
          "%s is empty: its first record was never written, or was lost in a power failure"
              .formatted(empty.get(0)),
          "nothing to do; the next agent to arrive will write the record");
    }
    String more = gathers == 0 ? "" : ", " + Phrases.count(gathers, "gather");
    return readable(
        "journals",
        "all readable, including their history (%d sync point%s%s)"
            .formatted(names, names == 1 ? "" : "s", more),
        problems,
        "sync-diag explain ID shows the affected records; find out which other program is writing to the store");
  }

  private List<Space> spaces(StoreView view) {
    return Stream.of(
            SyncSpaces.SYNC_POINTS,
            SyncSpaces.GATHERS,
            SyncSpaces.JOB_POINTS,
            SyncSpaces.JOB_GATHERS)
        .flatMap(it -> view.spaces(it).stream())
        .toList();
  }

  /**
   * Finds the IDs that both kinds use, which only a race or an earlier version can have caused
   * (G-1).
   */
  private Optional<Check> sharedIds(StoreView view) {
    List<JournalName> shared = new ArrayList<>();
    try {
      for (Space space :
          Stream.of(SyncSpaces.GATHERS, SyncSpaces.JOB_GATHERS)
              .flatMap(it -> view.spaces(it).stream())
              .toList()) {
        Space points = SyncSpaces.syncPoints(space);
        Set<JournalName> used = new TreeSet<>(view.list(points));
        used.addAll(view.tombstones(points));
        view.list(space).stream()
            .filter(gather -> used.contains(SyncSpaces.syncPoint(gather)))
            .forEach(shared::add);
      }
    } catch (StoreException e) {
      // The checks of the journals and tombstones report what cannot be listed.
      return Optional.empty();
    }
    String more = shared.size() > 1 ? ", and so are %d more".formatted(shared.size() - 1) : "";
    return shared.stream()
        .findFirst()
        .map(first ->
            Check.warning(
                "ids",
                "\"%s\"%s is the ID of both a gather and a sync point%s; reports show only the sync point"
                    .formatted(first.id(), SyncSpaces.inRun(first), more),
                "give one of the two another ID"));
  }

  private Check tombstones(StoreView view) {
    List<Problem> problems = new ArrayList<>();
    int known = 0;
    try {
      for (Space space : spaces(view)) {
        for (JournalName name : view.tombstones(space)) {
          try {
            SyncPoint next =
                SyncPointJournals.KIND.startingAt(SyncPointJournals.KIND.expectedHead(view, name));
            known += next.blank() ? 0 : 1;
          } catch (StoreException e) {
            problems.add(new Problem(e.place(), e.reason()));
          }
        }
      }
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
    return readable(
        "tombstones",
        "all readable (%d checked)".formatted(known),
        problems,
        "restore the tombstone from a backup; without it, generation numbers restart at 1");
  }

  /** Checks the journals of jobs and their agents; empty if there are none. */
  private static Optional<Check> jobs(StoreView view) {
    List<Problem> problems = new ArrayList<>();
    List<JournalName> names = new ArrayList<>();
    String found = "";
    try {
      // The list of spaces omits a job whose directory is a link.
      Stream.of(
              Stream.of(JobJournals.CURRENT, JobJournals.CANCELED, JobJournals.PAST),
              view.spaces(AgentJournals.OF_JOBS).stream(),
              JobJournals.current(view).stream().map(job -> AgentJournals.in(Scope.ofJob(job))))
          .flatMap(spaces -> spaces)
          .distinct()
          .forEach(space -> names.addAll(view.list(space, problems::add)));
      StoreView batch = view.prefetch(names);
      for (JournalName name : names) {
        if (name.space().inJob()) {
          new JournalReader<>(AgentJournals.KIND, batch)
              .read(name)
              .ifPresent(it -> problems.addAll(it.problems()));
        } else {
          var _ = JobJournals.read(batch, name, problems::add);
        }
      }
      found =
          "all readable (%d current, %d in the history)"
              .formatted(JobJournals.current(batch).size(), JobJournals.past(batch).size());
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
    return names.isEmpty() && problems.isEmpty()
        ? Optional.empty()
        : Optional.of(
            readable(
                "jobs",
                found,
                problems,
                "find out which other program is writing to the store; if a cancellation is damaged, cancel the job again"));
  }

  /**
   * Checks the large results that the current jobs depend on; empty if there are none. The history
   * may hold many gigabytes, and {@code resume} checks a job that comes back from there.
   */
  private Optional<Check> largeResults(StoreView view) {
    List<JournalName> gathers = new ArrayList<>();
    try {
      for (String job : store.holdsLargeResults() ? JobJournals.current(view) : Set.<String>of()) {
        gathers.addAll(view.list(SyncSpaces.gathers(Scope.ofJob(job))));
      }
    } catch (StoreException e) {
      // The checks of the journals and jobs report what cannot be listed.
    }
    SyncPointReader reader =
        new SyncPointReader(SyncPointJournals.WITHOUT_PAYLOADS, view.prefetch(gathers));
    List<String> lost = new ArrayList<>();
    Set<String> jobs = new TreeSet<>();
    int checked = 0;
    for (JournalName name : gathers) {
      Map<String, ResultReference> needed = largeResultsOf(reader, name);
      checked += needed.size();
      Scope scope = SyncSpaces.scopeOf(name.space());
      try {
        for (String why : new ResultValues(store, scope).damaged(needed).values()) {
          lost.add(why);
          scope.job().ifPresent(jobs::add);
        }
      } catch (StoreException e) {
        return Optional.of(
            readable(
                "results", "", List.of(new Problem(e.place(), e.reason())), "make it readable"));
      }
    }
    if (lost.isEmpty()) {
      return checked == 0
          ? Optional.empty()
          : Optional.of(
              Check.ok(
                  "results",
                  "all large results of current jobs are intact (%d checked)".formatted(checked)));
    }
    return Optional.of(
        Check.problem(
            "results",
            "%s lost. %s"
                .formatted(
                    lost.size() == 1 ? "1 result is" : lost.size() + " results are", lost.get(0)),
            "resume %s %s, which repeats the workers whose results are lost"
                .formatted(jobs.size() == 1 ? "job" : "the jobs", Phrases.some(jobs))));
  }

  private static Map<String, ResultReference> largeResultsOf(
      SyncPointReader reader, JournalName gather) {
    try {
      return reader
          .read(gather)
          .flatMap(it -> it.state().gather())
          .map(ResultValues::neededBy)
          .orElse(Map.of());
    } catch (StoreException e) {
      // The check of the journals reports it.
      return Map.of();
    }
  }

  private Check sessions(Scope scope, Supplier<Set<String>> removable) {
    try {
      List<SessionInfo> traces = store.sessions();
      store.readSessions(traces.stream().map(SessionInfo::id).collect(Collectors.toSet()));
      long dead = count(traces, Life.DEAD);
      String found =
          "%d alive, %d dead, %d unknown"
              .formatted(count(traces, Life.ALIVE), dead, count(traces, Life.UNKNOWN));
      // A cleanup keeps a dead session while a record refers to it, as the proof of a crash.
      int removed = dead == 0 ? 0 : removable.get().size();
      if (removed < dead) {
        found += "; a cleanup would keep %d of the dead".formatted(dead - removed);
      }
      return removed > 0
          ? Check.warning("sessions", found, Text.syncDiag(scope, "cleanup").toString())
          : Check.ok("sessions", found);
    } catch (StoreException e) {
      return readable(
          "sessions",
          "",
          List.of(new Problem(e.place(), e.reason())),
          "make it readable, or move it out of the store");
    }
  }

  private static long count(List<SessionInfo> traces, Life life) {
    return traces.stream().filter(trace -> trace.life() == life).count();
  }

  private static Check readable(String name, String ok, List<Problem> problems, String remedy) {
    if (problems.isEmpty()) {
      return Check.ok(name, ok);
    }
    Problem first = problems.get(0);
    String more = problems.size() == 1 ? "" : ", and %d more".formatted(problems.size() - 1);
    return Check.problem(name, "%s: %s%s".formatted(first.path(), first.reason(), more), remedy);
  }
}
