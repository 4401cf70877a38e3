package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.GuestList;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.Durations;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A store with the team of crawler, publisher and scorer, other agents and jobs, on an injected
 * clock. Each agent has a session of its own. {@code health-situations.txt} describes the steps.
 */
final class Site implements AutoCloseable {

  static final List<String> TEAM = List.of("crawler", "publisher", "scorer");

  static final List<String> PHASES = List.of("collect", "publish");
  static final String BARRIER = "meeting";
  static final Duration TIMEOUT = Duration.ofHours(1);

  /** Longer than a wait takes to lose an agent. */
  static final Duration GRACE = Duration.ofSeconds(16);

  final ManualTime time;
  final AgentSynchronizer operator;

  /** The tool of the user who runs the cleanup. */
  final Tool tool;

  /** The tool of a user who cannot write to the store. */
  final Tool checker;

  /** The tool on a terminal with 80 columns. */
  final Tool terminal;

  private final Path store;
  private final Map<String, SiteAgent> running = new TreeMap<>();
  private final Set<String> progressing = new HashSet<>();
  private volatile boolean diskFull;
  private AutoCloseable cleanupLock = () -> {};

  private SiteAgent.Kind kind = SiteAgent.Kind.CLASSES;
  private boolean hasPhases = true;
  private boolean hasHadGuests;
  private Scope scope = Scope.NONE;
  private AgentSynchronizer view;

  Site(Path directory, ManualTime time) {
    this.time = time;
    this.store = directory.resolve("store");
    this.operator = open(new AtomicBoolean());
    this.view = operator;
    this.tool = toolAt(operator.location(), directory);
    this.terminal =
        Tool.in(Map.of("AGENT_SYNC_STORE", operator.location(), "COLUMNS", "80", "NO_COLOR", "1"))
            .by(time)
            .onTerminal();
    this.checker = toolAt(SwitchedEngine.location(store, () -> true, () -> diskFull), directory);
  }

  private Tool toolAt(String location, Path state) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", location, "XDG_STATE_HOME", state.toString()))
        .by(time);
  }

  private AgentSynchronizer open(AtomicBoolean killed) {
    return AgentSynchronizer.builder()
        .environment(Map.of())
        .store(SwitchedEngine.location(store, killed::get, () -> diskFull))
        .durability(Durability.PROCESS)
        .sampling(false)
        .timeout(TIMEOUT)
        .time(time)
        .build();
  }

  /** Plays one step in which no check runs. */
  void play(String step) throws Exception {
    time.advance(Duration.ofMillis(100));
    List<String> words = List.of(step.split(" ", -1));
    switch (words.get(0)) {
      case "as" -> kind = SiteAgent.Kind.valueOf(words.get(1).toUpperCase(Locale.ROOT));
      case "without" -> hasPhases = false;
      case "in" -> {
        scope = Scope.ofJob(words.get(2));
        view = InternalAccess.in(operator, scope);
      }
      case "work" -> work();
      case "unwatched" -> pass(Durations.parse(words.get(1)).orElseThrow());
      case "sleep" -> time.sleep(Durations.parse(words.get(1)).orElseThrow());
      case "disk" -> diskFull = words.get(1).equals("full");
      case "job" -> runJob(words.get(1), words.get(2));
      case "cleanup-begins" ->
          cleanupLock =
              Engines.open(store.toString(), Durability.PROCESS).lock("cleanup", Duration.ZERO);
      case "sync-diag" ->
          assertThat(tool.run(words.subList(1, words.size()).toArray(String[]::new)).code())
              .as(step)
              .isZero();
      default -> {
        for (String name :
            words.get(0).equals("all") ? TEAM : List.of(words.get(0).split(",", -1))) {
          play(name, words.get(1), words.size() > 2 ? words.get(2) : "");
        }
      }
    }
    settle();
    if (!hasPhases && !words.get(0).equals("unwatched")) {
      // Otherwise, the kind of an agent that has ended would decide in which step the barrier
      // fails.
      pass(GRACE);
    }
  }

  private void play(String name, String action, String argument) throws Exception {
    switch (action) {
      case "starts" -> start(name, List.of());
      case "applies" -> start(name, argument.isEmpty() ? PHASES : List.of(argument.split(",", -1)));
      case "leaves" -> agent(name).phases().leave();
      case "arrives" -> agent(name).arrive();
      case "returns" -> agent(name).finish();
      case "stops" -> agent(name).stop();
      case "dies" -> agent(name).kill();
      case "throws" -> agent(name).fail(argument);
      case "exits" -> agent(name).exit(Integer.parseInt(argument));
      case "quits" -> quit(name);
      case "receives" -> agent(name).receive(argument);
      case "announces" -> agent(name).announce(Durations.parse(argument).orElseThrow());
      case "reports" -> agent(name).report(argument);
      case "progresses" -> progressing.add(name);
      case "asks" -> ask(name);
      case "hangs" -> hang(name, argument.equals("for-good"));
      case "deadlocks" -> deadlock(name);
      default -> throw new IllegalArgumentException(action);
    }
    settle();
  }

  SiteAgent agent(String name) {
    return Objects.requireNonNull(running.get(name), name);
  }

  private void start(String name, List<String> guestAt) {
    hasHadGuests |= !guestAt.isEmpty();
    running.put(
        name,
        new SiteAgent(
            name, kind, hasPhases && TEAM.contains(name), guestAt, scope, time, this::open));
  }

  static String payload(String member, String phase, long round) {
    return "%s-%s-%d".formatted(member, phase, round);
  }

  /** Returns the operator's view of the job that the agents work in, if there is one. */
  AgentSynchronizer view() {
    return view;
  }

  Set<String> running() {
    return running.keySet();
  }

  List<String> waiting() {
    return running.keySet().stream().filter(it -> agent(it).isBusy()).toList();
  }

  /** Writes the sample that the agent's process would. {@link RealFaultsTest} has a real one. */
  private void deadlock(String name) throws IOException {
    Instant registered = view.registry().getAgent(name).orElseThrow().registeredAt();
    String sample =
        "{\"kind\":\"sample\",\"at\":\"%s\",\"registeredAt\":\"%s\",\"lastProgress\":\"%1$s\",\"thread\":{\"name\":\"main\",\"state\":\"DEADLOCKED\",\"lockOwners\":[\"pool-1\"]}}"
            .formatted(time.now().wall(), registered);
    try (JournalStore files = Engines.open(store.toString(), Durability.PROCESS);
        Journal journal = files.create(ActivityJournals.in(scope).journal(name))) {
      journal.append(List.of(sample.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /**
   * Lets the team drop a guest that does not finish its phase. This writes the excuse itself,
   * because a limit would take one step of the clock for each second.
   */
  private void hang(String guest, boolean ignoresInterrupt) throws Exception {
    SiteAgent hung = agent(guest);
    hung.hang(ignoresInterrupt);
    running.remove(guest);
    agent(TEAM.getFirst()).arrive();
    settle();
    JournalName phase = SyncSpaces.syncPoints(scope).journal(hung.phases().current());
    try (JournalStore files = Engines.open(store.toString(), Durability.PROCESS);
        Journal journal = files.create(phase)) {
      Generation open =
          new SyncPointReader(files).read(phase).orElseThrow().state().open().orElseThrow();
      SyncRecord excuse =
          new SyncRecord.Excuse(
              UUID.randomUUID().toString(),
              open.number(),
              open.nonce(),
              guest,
              End.BY_LIBRARY,
              Optional.of("the team has waited 1m for the guest"),
              time.now());
      journal.append(List.of(SyncPointJournals.KIND.encode(excuse)));
    }
    settle();
    if (!waiting().isEmpty()) {
      work();
    }
    hung.noticeDrop(ignoresInterrupt);
    running.put(guest, hung);
  }

  /** Writes the record that the hook of a coding agent would. */
  private void ask(String name) throws IOException {
    append(name, "status", "\"status\":\"ACTIVE\",\"needs\":\"an approval\"");
  }

  /** Writes the record that the shutdown hook would after the agent's call to System.exit. */
  private void quit(String name) throws Exception {
    String teams = hasPhases && TEAM.contains(name) ? ",\"teams\":[\"collect\"]" : "";
    append(name, "deregister", "\"stopped\":true,\"exited\":true" + teams);
    agent(name).stop();
  }

  private void append(String agent, String recordKind, String fields) throws IOException {
    JournalName name = AgentJournals.of(scope, agent);
    try (JournalStore files = Engines.open(store.toString(), Durability.PROCESS);
        Journal journal = files.create(name)) {
      String registration =
          AgentJournals.biography(StoreView.of(files), name).registration().orElseThrow().op();
      String record =
          "{\"kind\":\"%s\",\"op\":\"%s\",\"registration\":\"%s\",%s,\"at\":\"%s\"}"
              .formatted(recordKind, UUID.randomUUID(), registration, fields, time.now().wall());
      journal.append(List.of(record.getBytes(StandardCharsets.UTF_8)));
    }
  }

  boolean isDiskFull() {
    return diskFull;
  }

  /** Lets the team complete its phase. */
  private void work() throws Exception {
    List<String> waiting = waiting();
    // List the guests first, because the arrivals may admit further ones.
    List<String> members = new ArrayList<>(TEAM);
    running.keySet().stream()
        .filter(it -> agent(it).isGuest() && !agent(it).isStuck())
        .forEach(members::add);
    members.stream().filter(it -> !waiting.contains(it)).forEach(it -> agent(it).arrive());
    SituationMaker.until(
        "the phase has completed",
        () -> {
          if (hasHadGuests && lacksEndedGuest()) {
            catchUp();
          }
          return waiting().isEmpty();
        });
    progressing.clear();
  }

  private boolean lacksEndedGuest() {
    return openWait().filter(it -> !running.keySet().containsAll(it.missing())).isPresent();
  }

  /** An applicant polls in real time. Returns whether it has done all that it can for now. */
  private boolean hasCaughtUp(String applicant) {
    List<String> phases = agent(applicant).guestAt();
    try (JournalStore files = Engines.open(store.toString(), Durability.PROCESS)) {
      SyncPoint last =
          new SyncPointReader(files)
              .read(SyncSpaces.syncPoints(scope).journal(phases.get(phases.size() - 1)))
              .map(JournalReader.Reading::state)
              .orElseGet(SyncPoint::new);
      GuestList guestList = last.phaseState().guestList();
      JournalName first = SyncSpaces.syncPoints(scope).journal(phases.getFirst());
      long begun =
          new SyncPointReader(files).read(first).map(it -> it.state().completed()).orElse(0L);
      // In the middle of a round, the list may name a guest that has gone since.
      boolean isAdmitted = guestList.guests().contains(applicant) && begun <= last.completed();
      boolean isInFirstLineup =
          begun == 0
              && PhaseMarks.firstLineup(files, first)
                  .filter(it -> it.guests().contains(applicant))
                  .isPresent();
      return InternalAccess.admin(view).reports().agents().agents().stream()
              .anyMatch(it -> it.name().id().equals(applicant) && it.application().isPresent())
          && !isAdmitted
          && !isInFirstLineup
          && (last.newest().isEmpty() || guestList.applicants().contains(applicant));
    }
  }

  /** Waits until each agent is idle, has ended, or is waiting in an open attempt. */
  private void settle() throws Exception {
    SituationMaker.until(
        "the agents have caught up",
        () -> {
          List<String> busy = waiting();
          for (String name : busy) {
            if (!agent(name).poll()) {
              return false;
            }
          }
          return busy.isEmpty()
              || openWait().filter(it -> it.arrived().containsAll(busy)).isPresent();
        });
    for (String name : running.keySet()) {
      SiteAgent it = agent(name);
      SituationMaker.until(
          "the applicant has caught up",
          () -> !it.isRunning() || !it.isApplicant() || hasCaughtUp(name));
    }
    running.values().removeIf(it -> !it.isRunning());
    progressing.retainAll(running.keySet());
  }

  private Optional<SyncStatus> openWait() {
    return view.listActiveSyncPoints().stream().filter(SyncStatus::open).findFirst();
  }

  /** An attempt that is open after its deadline may end at any time (SP-23). */
  private Instant nextCheck(SyncStatus wait) {
    Instant now = time.now().wall();
    return wait.deadline().filter(now::isBefore).orElse(now.plus(Duration.ofMinutes(9)));
  }

  /** Lets time pass. The waiting agents first get a second to notice who is gone. */
  void pass(Duration pause) throws Exception {
    catchUp();
    Instant end = time.now().wall().plus(pause);
    while (time.now().wall().isBefore(end)) {
      // A member that noticed its deadline much later would begin a new wait.
      Instant deadline = waiting().isEmpty() ? end : openWait().map(this::nextCheck).orElse(end);
      time.advance(Duration.between(time.now().wall(), deadline.isBefore(end) ? deadline : end));
      catchUp();
    }
  }

  private void runJob(String id, String outcome) throws Exception {
    AtomicBoolean killed = new AtomicBoolean();
    new SiteProgram(this, open(killed), killed, id).run(outcome);
  }

  /** Lets the running agents catch up with the clock, after it has been advanced. */
  void catchUp() throws Exception {
    time.advance(Duration.ofSeconds(1));
    progressing.forEach(name -> agent(name).report("at " + time.now().wall()));
    Optional<String> wait =
        waiting().isEmpty()
            ? Optional.empty()
            : view.listActiveSyncPoints().stream()
                .filter(SyncStatus::open)
                .map(SyncStatus::syncId)
                .findFirst();
    running.forEach((name, it) ->
        it.beat(time.now(), wait.filter(any -> it.isBusy() && !progressing.contains(name))));
    settle();
  }

  @Override
  public void close() throws Exception {
    diskFull = false;
    for (SiteAgent agent : running.values()) {
      agent.stop();
    }
    cleanupLock.close();
    operator.close();
  }
}
