package io.agentsync.cli;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Makes one situation in a store of its own, with real processes and real waiting calls. */
final class SituationMaker implements AutoCloseable {

  private static final Path HOOK =
      Page.ROOT.resolve("cli/src/main/resources/io/agentsync/cli/setup/agent-sync-hook.sh");

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /** This close to a deadline, a session looks for the cause at once. */
  private static final Duration LEAD = Duration.ofMillis(100);

  private final Path store;
  private final SituationClock clock = new SituationClock();
  private final AgentSynchronizer synchronizer;
  private final Map<String, Process> processes = new HashMap<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<String> failedSteps = new ArrayList<>();

  /** A call of {@code sync} or {@code wait}. */
  record Call(Thread thread, Future<Tool.Ran> result) {
    Tool.Ran await() throws Exception {
      return result.get(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  SituationMaker(Path store) {
    this.store = store;
    this.synchronizer = open(Optional.empty());
  }

  /** Runs the tool in a process of its own, at the time that the first two arguments give. */
  public static void main(String[] args) {
    Moment now =
        new Moment(
            Instant.parse(args[0]), SystemTime.INSTANCE.now().domain(), Long.parseLong(args[1]));
    Tool.Ran ran = Tool.in(Map.of()).by(() -> now).run(Arrays.copyOfRange(args, 2, args.length));
    System.out.print(ran.out());
    System.err.print(ran.err());
    System.exit(ran.code());
  }

  /** Returns the tool at the time to which the steps have led. */
  Tool tool() {
    return Tool.on(store).by(clock);
  }

  Moment now() {
    return clock.now();
  }

  List<Call> calls() {
    return calls;
  }

  List<SyncStatus> points() {
    return synchronizer.admin().survey().syncPoints();
  }

  List<SyncStatus> waits() {
    return points().stream().filter(point -> point.state() == SyncState.SYNCING).toList();
  }

  void make(List<String> steps) throws Exception {
    for (String step : steps) {
      clock.pass(Duration.ofMillis(1));
      String[] words = step.split(" ", -1);
      switch (words[0]) {
        case "later" -> clock.pass(Duration.parse("PT" + words[1]));
        case "expire" -> {
          watch();
          expire();
        }
        case "start" -> start(words[1]);
        case "exit" -> exit(words[1], words[2]);
        case "stop" -> suspend(words[1], true);
        case "resume" -> suspend(words[1], false);
        case "kill" -> kill(words[1]);
        case "ask" -> ask(words[1]);
        case "damage" -> damage(words[1]);
        case "sync" -> sync(words);
        case "wait" -> watch(words);
        case "!" -> run(false, Arrays.copyOfRange(words, 1, words.length));
        default -> run(true, words);
      }
    }
  }

  /** Calls {@code wait} wherever agents wait. */
  void watch() throws Exception {
    for (SyncStatus point : waits()) {
      watch(inRun(point, "wait", point.syncId() + "#" + point.generation()));
    }
    wakeWorkers();
  }

  private void watch(String[] words) throws Exception {
    Call call = inThread(words);
    until("the call waits", () -> SituationClock.rests(call.thread()));
  }

  /** Lets the time pass within which waiting agents are told of an urgent cause. */
  void listen() throws Exception {
    wakeWorkers();
    if (clock.wasEverExplained()) {
      // A session keeps what it has read for a while, in real time.
      Thread.sleep(600);
    }
    explainAt(now().wallAfter(Duration.ofSeconds(4)));
  }

  /** Ends the wait with the next deadline, and those that began together with it. */
  void expire() throws Exception {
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
      }
    }
  }

  /** Lets the missing agents arrive. */
  void complete() {
    for (SyncStatus point : waits()) {
      for (String agent : point.missing()) {
        arrive(point, agent, point.generation() - 1);
      }
    }
  }

  /** Lets an agent arrive in the generation after the given one. */
  void arrive(SyncStatus point, String agent, long after, String... options) {
    String[] words =
        inRun(point, "arrive", point.syncId(), "--agent", agent, "--after", String.valueOf(after));
    run(true, Tool.plus(words, options));
  }

  /** Returns the mail that cron would send if it had never run before. */
  List<String> mail() throws IOException {
    Path state = Files.createTempDirectory(store.getParent(), "state");
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "XDG_STATE_HOME", state.toString()))
        .by(clock)
        .run("stats", "--check", "--changes")
        .lines();
  }

  /** Returns the error output of the calls that were refused. */
  List<String> refusals() throws Exception {
    List<String> all = new ArrayList<>(failedSteps);
    for (Call call : calls) {
      if (call.result().isDone() && call.await().out().contains("MISMATCH")) {
        all.add(call.await().err());
      }
    }
    return all;
  }

  void killAll() {
    List.copyOf(processes.keySet()).forEach(this::kill);
  }

  Optional<SyncResult> outcome(SyncStatus point) throws InterruptedException {
    try (AgentSynchronizer its = open(point.run())) {
      return its.awaitSyncPoint(point.syncId(), point.generation(), Duration.ofMillis(1));
    }
  }

  static String[] inRun(SyncStatus point, String... words) {
    return point.run().map(run -> Tool.plus(words, "--run", run)).orElse(words);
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

  private AgentSynchronizer open(Optional<String> run) {
    SynchronizerBuilder builder =
        AgentSynchronizer.builder().environment(Map.of()).store(store.toString()).time(clock);
    // On a slow machine, the shells that stand in for agents would be caught reading their input.
    builder.sampling(false);
    run.ifPresent(builder::run);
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

  private void sync(String[] words) throws Exception {
    long before = arrivals(words[1]);
    Call call =
        words[words.length - 1].equals("&")
            ? inProcess(Arrays.copyOf(words, words.length - 1))
            : inThread(words);
    until(
        "the agent arrives",
        () ->
            call.result().isDone()
                || (arrivals(words[1]) > before && SituationClock.rests(call.thread())));
    if (waits().isEmpty()) {
      call.await();
    }
  }

  private long arrivals(String syncId) throws IOException {
    long arrivals = 0;
    for (Path journal : journals(syncId)) {
      arrivals += Files.readString(journal).lines().filter(it -> it.contains("\"arrive\"")).count();
    }
    return arrivals;
  }

  private List<Path> journals(String syncId) {
    return synchronizer.admin().findInAllRuns(syncId).stream()
        .map(point -> point.run().map(store.resolve("runs")::resolve).orElse(store))
        .map(space -> space.resolve("syncpoints").resolve(syncId + ".jsonl"))
        .toList();
  }

  private Call inThread(String[] words) {
    return begin(() -> tool().run(Tool.plus(words, "--json")));
  }

  private Call inProcess(String[] words) throws IOException {
    List<String> command = Tool.command(store, Tool.plus(words, "--json"));
    int main = command.indexOf(Main.class.getName());
    command.set(main, SituationMaker.class.getName());
    command.addAll(main + 1, List.of(now().wall().toString(), String.valueOf(now().nanos())));
    Process process = new ProcessBuilder(command).start();
    processes.put(words[List.of(words).indexOf("--agent") + 1], process);
    return begin(
        () ->
            new Tool.Ran(
                process.waitFor(), text(process.getInputStream()), text(process.getErrorStream())));
  }

  private static String text(InputStream output) throws IOException {
    return new String(output.readAllBytes(), StandardCharsets.UTF_8);
  }

  private Call begin(Callable<Tool.Ran> tool) {
    FutureTask<Tool.Ran> result = new FutureTask<>(tool);
    Call call = new Call(new Thread(result), result);
    call.thread().start();
    calls.add(call);
    return call;
  }

  private static void until(String what, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException("timed out waiting until " + what);
      }
      Thread.sleep(10);
    }
  }

  private void start(String agent) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh").redirectErrorStream(true);
    shell.environment().put("AGENT_SYNC_STORE", store.toString());
    processes.put(agent, synchronizer.registry().startAgent(agent, "", shell));
  }

  private void exit(String agent, String code) {
    kill(agent);
    if (code.equals("0")) {
      synchronizer.registry().deregisterAgent(agent);
    } else {
      synchronizer.registry().updateAgentStatus(agent, AgentStatus.ERROR, "exit code " + code);
    }
  }

  private void suspend(String agent, boolean stopped) throws Exception {
    long pid = process(agent).pid();
    new ProcessBuilder("sh", "-c", (stopped ? "kill -STOP " : "kill -CONT ") + pid)
        .start()
        .waitFor();
    Path state = Path.of("/proc/" + pid + "/stat");
    until("the signal arrives", () -> Files.readString(state).contains(") T ") == stopped);
  }

  private void kill(String agent) {
    // Unlike the process, its handle leaves the output readable.
    process(agent).toHandle().destroyForcibly();
    process(agent).onExit().join();
  }

  private Process process(String agent) {
    return Optional.ofNullable(processes.get(agent)).orElseThrow();
  }

  private void ask(String agent) throws IOException {
    Process client = process(agent);
    client
        .outputWriter()
        .append("echo '{\"tool_name\":\"Bash\",\"tool_input\":{\"command\":\"npm test\"}}' |")
        .append(" sh " + HOOK + " PermissionRequest >/dev/null; echo done\n")
        .flush();
    client.inputReader().readLine();
    // The hook reads the real clock.
    clock.moveTo(SystemTime.INSTANCE.now().wall());
  }

  private void damage(String syncId) throws IOException {
    Files.writeString(journals(syncId).get(0), "garbage\n", StandardOpenOption.APPEND);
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
