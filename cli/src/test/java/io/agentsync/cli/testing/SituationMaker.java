package io.agentsync.cli.testing;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/** Makes one situation in a store of its own, with real processes and real waiting calls. */
public final class SituationMaker implements AutoCloseable {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /** This close to a deadline, a session looks for the cause at once. */
  private static final Duration LEAD = Duration.ofMillis(100);

  private final Path store;
  private final SituationClock clock = new SituationClock();
  private final AgentSynchronizer synchronizer;
  private final SituationAgents agents;
  private final List<Call> calls = new ArrayList<>();
  private final IdentityHashMap<SyncStatus, Scope> scopes = new IdentityHashMap<>();
  private final List<String> failedSteps = new ArrayList<>();

  /** A call of {@code sync}, {@code gather} or {@code wait}. */
  public record Call(SituationStep step, Thread thread, Future<Tool.Ran> result) {
    public boolean isAt(SyncStatus point, Scope scope) {
      return step.scope().equals(scope)
          && step.word(1).replaceFirst("#.*", "").equals(point.syncId());
    }

    public Tool.Ran await() throws Exception {
      return result.get(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  public SituationMaker(Path store) {
    this.store = store;
    this.synchronizer = open(Scope.NONE);
    this.agents = new SituationAgents(store, clock, synchronizer);
  }

  /** Returns the tool at the time to which the steps have led. */
  public Tool tool() {
    return Tool.on(store).by(clock);
  }

  public Moment now() {
    return clock.now();
  }

  public List<Call> calls() {
    return calls;
  }

  public List<SyncStatus> points() {
    List<WaitStatus> all = InternalAccess.admin(synchronizer).reports().survey().points();
    all.forEach(it -> scopes.put(it.status(), it.scope()));
    return all.stream().map(WaitStatus::status).toList();
  }

  private Scope scopeOf(SyncStatus point) {
    return Objects.requireNonNull(scopes.get(point));
  }

  public List<SyncStatus> waits() {
    return points().stream().filter(point -> point.state() == SyncState.SYNCING).toList();
  }

  public Path store() {
    return store;
  }

  public void make(List<String> lines) throws Exception {
    for (String line : lines) {
      for (SituationStep step : SituationStep.parse(line)) {
        take(step);
      }
    }
  }

  /** Lets the waiting calls react to each line before the next, so that the result never varies. */
  public void makeInLockstep(List<String> lines) throws Exception {
    for (String line : lines) {
      make(List.of(line));
      settle();
    }
  }

  private void take(SituationStep step) throws Exception {
    clock.pass(Duration.ofMillis(1));
    switch (step.word(0)) {
      case "later" -> clock.pass(Duration.parse("PT" + step.word(1)));
      case "expire" -> {
        watch();
        expire();
      }
      case "start" -> agents.start(step);
      case "exec" -> agents.exec(step);
      case "exit" -> agents.exit(step.word(1), Integer.parseInt(step.word(2)));
      case "stop" -> agents.suspend(step.word(1), true);
      case "resume" -> agents.suspend(step.word(1), false);
      case "kill" -> agents.killTree(step.word(1));
      case "program" -> agents.startProgram(step.word(1));
      case "meet" -> meet(step);
      case "crash" -> agents.crash(step.word(1));
      case "ask" -> agents.ask(step.word(1));
      case "throw" -> agents.runFailingBlock(step);
      case "thread", "process" ->
          SituationSamples.write(
              step, synchronizer.registry().getAgent(step.word(1)).orElseThrow(), store, clock);
      case "damage" -> append(step, "garbage");
      case "timeout" -> append(step, timeoutRecord(step));
      case "member" -> append(step, memberRecord(step));
      case "sync", "gather" -> call(step);
      case "wait" -> watch(step);
      case "!" -> run(false, step.arguments());
      default -> run(true, step.arguments());
    }
  }

  /** Lets the calls see the present time, and awaits those whose wait has ended. */
  public void settle() throws Exception {
    List<Call> waiting = calls.stream().filter(call -> !call.result().isDone()).toList();
    if (waiting.isEmpty()) {
      return;
    }
    for (SyncStatus point : points()) {
      List<Call> here = waiting.stream().filter(call -> call.isAt(point, scopeOf(point))).toList();
      if (!here.isEmpty() && outcome(point).isPresent()) {
        for (Call call : here) {
          call.await();
        }
      }
    }
  }

  /** Calls {@code wait} wherever agents wait. */
  public void watch() throws Exception {
    for (SyncStatus point : waits()) {
      String id = point.syncId() + "#" + point.generation();
      watch(new SituationStep(List.of(inRun(point, "wait", id))));
    }
    wakeWorkers();
  }

  private void watch(SituationStep step) throws Exception {
    Call call = inThread(step);
    until("the call waits", () -> SituationClock.rests(call.thread()));
  }

  /** Lets the time pass within which waiting agents are told of an urgent cause. */
  public void listen() throws Exception {
    wakeWorkers();
    if (clock.wasEverExplained()) {
      // A session keeps what it has read for a while, in real time.
      Thread.sleep(600);
    }
    explainAt(now().wallAfter(Duration.ofSeconds(4)));
  }

  /** Ends the wait with the next deadline, and those that began together with it. */
  public void expire() throws Exception {
    List<SyncStatus> waits =
        waits().stream().sorted(Comparator.comparing(SituationMaker::deadline)).toList();
    if (waits.isEmpty()) {
      return;
    }
    Instant next = deadline(waits.get(0));
    explainAt(next.minus(LEAD));
    for (SyncStatus point : waits) {
      if (deadline(point).isBefore(next.plus(LEAD))) {
        clock.moveTo(deadline(point));
        until(point.syncId() + " ends", () -> outcome(point).isPresent());
        // A call reads the clock as it returns, so it must not see the next deadline.
        settle();
      }
    }
  }

  /** Lets the missing agents arrive. */
  public void complete() {
    for (SyncStatus point : waits()) {
      for (String agent : point.missing()) {
        arrive(point, agent, point.generation() - 1);
      }
    }
  }

  /** Lets an agent arrive in the generation after the given one. */
  public void arrive(SyncStatus point, String agent, long after, String... options) {
    String[] words =
        inRun(point, "arrive", point.syncId(), "--agent", agent, "--after", String.valueOf(after));
    run(true, Tool.plus(words, options));
  }

  /** Returns the mail that cron would send if it had never run before. */
  public List<String> mail() throws IOException {
    return mail(Duration.ZERO);
  }

  /** Returns the lines that cron would mail some time from now. */
  public List<String> mail(Duration later) throws IOException {
    Path state = Files.createTempDirectory(store.getParent(), "state");
    Tool cron =
        Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "XDG_STATE_HOME", state.toString()));
    return (later.isZero() ? cron.by(clock) : cron.at(clock.now().wallAfter(later)))
        .run("stats", "--check", "--changes")
        .lines();
  }

  /** Returns the error output of the calls that were refused. */
  public List<String> refusals() throws Exception {
    List<String> all = new ArrayList<>(failedSteps);
    for (Call call : calls) {
      if (call.result().isDone() && call.await().out().contains("MISMATCH")) {
        all.add(call.await().err());
      }
    }
    return all;
  }

  public void killAll() {
    agents.killAll();
  }

  public Optional<SyncResult> outcome(SyncStatus point) throws InterruptedException {
    try (AgentSynchronizer its = open(scopeOf(point))) {
      return its.awaitSyncPoint(point.syncId(), point.generation(), Duration.ofMillis(1));
    }
  }

  /** Returns the exception that a Java agent gets for a wait, if that has failed. */
  public Optional<SyncFailedException> failure(SyncStatus point) throws InterruptedException {
    try (AgentSynchronizer its = open(scopeOf(point))) {
      Optional<Gathered<Object>> gathered = its.gathers().result(point.syncId(), Object.class);
      if (gathered.isPresent()) {
        return gathered.filter(it -> !it.success()).map(it -> new GatherFailedException(it, ""));
      }
      return outcome(point).filter(it -> !it.success()).map(it -> new SyncFailedException(it, ""));
    }
  }

  public String[] inRun(SyncStatus point, String... words) {
    return Tool.plus(words, scopeOf(point).arguments().toArray(String[]::new));
  }

  private void explainAt(Instant time) throws Exception {
    clock.moveTo(time);
    wakeWorkers();
    until("the waits are explained", () -> clock.isExplained() || waits().isEmpty());
  }

  /** Saves the second after which the workers would read the clock by themselves. */
  private void wakeWorkers() throws InterruptedException {
    for (SyncStatus point : waits()) {
      outcome(point);
    }
  }

  private static Instant deadline(SyncStatus point) {
    return point.deadline().orElseThrow();
  }

  private AgentSynchronizer open(Scope scope) {
    SynchronizerBuilder builder =
        AgentSynchronizer.builder().environment(Map.of()).store(store.toString()).time(clock);
    // On a slow machine, the shells that stand in for agents would be caught reading their input.
    builder.sampling(false);
    scope.run().ifPresent(scope.isJob() ? builder::job : builder::run);
    return builder.build();
  }

  private void run(boolean succeeds, String[] words) {
    Tool.Ran ran = tool().run(words);
    if ((ran.code() == 0) != succeeds) {
      throw new IllegalStateException(String.join(" ", words) + ": " + ran);
    }
    if (!succeeds) {
      failedSteps.add(ran.err());
    }
  }

  private void call(SituationStep step) throws Exception {
    int before = arrivals(step).size();
    Call call = step.words().contains("&") ? inProcess(step) : inThread(step);
    until(
        "the agent arrives",
        () ->
            call.result().isDone()
                || (arrivals(step).size() > before && SituationClock.rests(call.thread())));
    if (waits().isEmpty()) {
      call.await();
    }
    if (step.word(0).equals("sync")) {
      // A registered agent's arrival becomes its progress after a second of real time.
      until("the arrival is progress", () -> call.result().isDone() || !agents.lacksProgress(step));
    }
  }

  private void meet(SituationStep step) throws Exception {
    int before = arrivals(step).size();
    agents.meet(step);
    until("the agent arrives", () -> arrivals(step).size() > before);
  }

  private List<String> arrivals(SituationStep step) throws IOException {
    Path journal = journal(step);
    return (Files.exists(journal) ? Files.readString(journal) : "")
        .lines()
        .filter(line -> line.matches(".*\"kind\":\"(arrive|gather)\".*"))
        .toList();
  }

  private Path journal(SituationStep step) {
    Space space =
        step.word(0).equals("gather")
            ? SyncSpaces.gathers(step.scope())
            : SyncSpaces.syncPoints(step.scope());
    return store.resolve(space.journal(step.word(1)) + ".jsonl");
  }

  private Call inThread(SituationStep step) {
    return begin(step, () -> tool().run(Tool.plus(step.arguments(), "--json")));
  }

  private Call inProcess(SituationStep step) throws IOException {
    Process process =
        agents.startTool(
            step.option("--agent").orElseThrow(), Tool.plus(step.arguments(), "--json"));
    return begin(
        step,
        () ->
            new Tool.Ran(
                process.waitFor(), text(process.getInputStream()), text(process.getErrorStream())));
  }

  private static String text(InputStream output) throws IOException {
    return new String(output.readAllBytes(), StandardCharsets.UTF_8);
  }

  private Call begin(SituationStep step, Callable<Tool.Ran> tool) {
    FutureTask<Tool.Ran> result = new FutureTask<>(tool);
    Call call = new Call(step, new Thread(result), result);
    call.thread().start();
    calls.add(call);
    return call;
  }

  public static void until(String what, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException("timed out waiting until " + what);
      }
      Thread.sleep(10);
    }
  }

  private String firstArrival(SituationStep step) throws IOException {
    return JsonMapper.shared().readTree(arrivals(step).get(0)).get("op").asString();
  }

  /** A real member would repeat its wait forever, so only its arrival is written. */
  private String memberRecord(SituationStep step) throws IOException {
    return """
    {"kind":"arrive","op":"member-%2$s","generation":1,"agent":"%2$s","like":"%3$s",\
    "member":{"phases":["%1$s","next"],"guests":["%4$s"]},"at":"%5$s"}\
    """
        .formatted(
            step.word(1),
            step.word(2),
            firstArrival(step),
            step.word(3).replace(",", "\",\""),
            now().wall());
  }

  private String timeoutRecord(SituationStep step) throws IOException {
    String first = firstArrival(step);
    return """
    {"kind":"timeout","op":"end","generation":1,"nonce":"%s","deadline":"spec:%s",\
    "cause":%s,"at":"%s"}\
    """
        .formatted(first, first, step.word(2), now().wall());
  }

  private void append(SituationStep step, String line) throws IOException {
    Files.writeString(journal(step), line + "\n", StandardOpenOption.APPEND);
  }

  @Override
  public void close() {
    killAll();
    calls.forEach(call -> call.thread().interrupt());
    try {
      for (Call call : calls) {
        call.thread().join(MAX_WAIT.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronizer.close();
  }
}
