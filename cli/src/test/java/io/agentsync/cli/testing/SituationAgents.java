package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.Main;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.WorkerFailure;
import io.agentsync.testing.AgentThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The processes and the Java blocks of one situation. */
final class SituationAgents {

  private static final Path HOOK =
      Page.ROOT.resolve("cli/src/main/resources/io/agentsync/cli/setup/agent-sync-hook.sh");

  private final Path store;
  private final SituationClock clock;
  private final AgentSynchronizer synchronizer;
  private final Map<String, Process> processes = new HashMap<>();
  private final Map<String, SituationStep> starts = new HashMap<>();
  private final Map<String, ExecutorService> threads = new HashMap<>();
  private final List<Process> namesakes = new ArrayList<>();
  private final Map<Process, Path> clocks = new HashMap<>();

  SituationAgents(Path store, SituationClock clock, AgentSynchronizer synchronizer) {
    this.store = store;
    this.clock = clock;
    this.synchronizer = synchronizer;
  }

  /** Runs the tool at the time that is in the file of the first argument. */
  public static void main(String[] args) {
    Tool.Ran ran =
        Tool.in(Map.of("AGENT_SYNC_SAMPLING", "off"))
            .by(() -> readTime(Path.of(args[0])))
            .run(Arrays.copyOfRange(args, 1, args.length));
    System.out.print(ran.out());
    System.err.print(ran.err());
    System.exit(ran.code());
  }

  static Moment readTime(Path file) {
    try {
      return SituationClock.at(Instant.parse(Files.readString(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path writeTime() throws IOException {
    return Files.writeString(
        Files.createTempFile(store.getParent(), "time", ""), clock.now().wall().toString());
  }

  private void setClock(Process process) throws IOException {
    Files.move(
        writeTime(), Objects.requireNonNull(clocks.get(process)), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Starts the tool in a process whose clock stays at the present time. */
  Process startTool(String agent, String... arguments) throws IOException {
    Path time = writeTime();
    List<String> command = Tool.command(store, arguments);
    int main = command.indexOf(Main.class.getName());
    command.set(main, SituationAgents.class.getName());
    command.add(main + 1, time.toString());
    Process process = new ProcessBuilder(command).start();
    processes.put(agent, process);
    clocks.put(process, time);
    return process;
  }

  /** Starts an {@link UnregisteredProgram} for an agent. */
  void startProgram(String agent) throws IOException {
    Path time = writeTime();
    List<String> command = Tool.java(UnregisteredProgram.class.getName());
    command.addAll(List.of(store.toString(), time.toString()));
    Process process = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
    processes.put(agent, process);
    clocks.put(process, time);
  }

  /** Lets an unregistered agent arrive: in its program if it has one, and otherwise in this JVM. */
  void meet(SituationStep step) throws Exception {
    String agent = step.word(2);
    String call = String.join(" ", step.word(1), agent, step.word(3));
    Process program = processes.get(agent);
    if (program == null || !clocks.containsKey(program)) {
      threads
          .computeIfAbsent(
              step.option("--on").orElse(agent),
              name -> Executors.newSingleThreadExecutor(AgentThreads.of(name).factory()))
          .submit(() -> UnregisteredProgram.meet(synchronizer, call))
          .get();
      return;
    }
    setClock(program);
    program.outputWriter().append(call + "\n").flush();
  }

  /** Ends an agent's program with an exception. */
  void crash(String agent) throws IOException {
    setClock(process(agent));
    process(agent).getOutputStream().close();
    process(agent).onExit().join();
  }

  /** Starts a shell, and records what {@code exec} would, without the cost of another JVM. */
  void start(SituationStep step) throws IOException {
    String agent = step.word(1);
    ProcessBuilder shell = new ProcessBuilder("sh").redirectErrorStream(true);
    shell.environment().put("AGENT_SYNC_STORE", store.toString());
    Optional.ofNullable(processes.put(agent, inRun(step).registry().startAgent(agent, "", shell)))
        .ifPresent(namesakes::add);
    starts.put(agent, step);
    step.option("--deliver-to").ifPresent(id -> inRun(step).gathers().start(id, agent));
  }

  /** Starts a shell under the real {@code exec}. */
  void exec(SituationStep step) throws Exception {
    String script = "echo $$; read code; exit $code";
    Process tool = startTool(step.word(1), Tool.plus(step.arguments(), "--", "sh", "-c", script));
    String shell = "pid " + tool.inputReader().readLine() + " ";
    // A worker is registered with the process of its exec.
    if (step.option("--deliver-to").isEmpty()) {
      SituationMaker.until(
          "exec registers its command",
          () ->
              inRun(step)
                  .registry()
                  .getAgent(step.word(1))
                  .flatMap(AgentInfo::process)
                  .orElse("")
                  .startsWith(shell));
    }
  }

  void exit(String agent, int code) throws IOException {
    if (clocks.containsKey(process(agent))) {
      setClock(process(agent));
      process(agent).outputWriter().append(code + "\n").flush();
      process(agent).onExit().join();
      return;
    }
    kill(agent);
    SituationStep start = Objects.requireNonNull(starts.get(agent));
    if (code == 0) {
      inRun(start).registry().deregisterAgent(agent);
      return;
    }

    WorkerFailure failure = WorkerFailure.exited(code, "exited with code " + code);
    start.option("--deliver-to").ifPresent(id -> inRun(start).gathers().fail(id, agent, failure));
    inRun(start).registry().updateAgentStatus(agent, AgentStatus.ERROR, "exit code " + code);
  }

  void runFailingBlock(SituationStep step) {
    Agent.Builder agent = inRun(step).agent(step.word(1));
    Optional<String> ownGather = step.option("--gather");
    Agent.Task<Object, IOException> block =
        me -> {
          if (ownGather.isPresent()) {
            return me.gather(ownGather.get(), Object.class)
                .from(step.option("--from").orElseThrow())
                .await();
          }
          throw new IOException(step.word(2));
        };
    Optional<String> target = step.option("--deliver-to");
    assertThatThrownBy(
            () -> {
              if (target.isPresent()) {
                agent.deliver(target.get(), block);
              } else {
                agent.call(block);
              }
            })
        .isInstanceOfAny(IOException.class, GatherFailedException.class);
  }

  void ask(String agent) throws IOException {
    // The hook gets the time from date.
    Path programs = Files.createTempDirectory(store.getParent(), "bin");
    Path date = Files.writeString(programs.resolve("date"), "echo " + clock.now().wall());
    assertThat(date.toFile().setExecutable(true)).isTrue();
    Process client = process(agent);
    client
        .outputWriter()
        .append("echo '{\"tool_name\":\"Bash\",\"tool_input\":{\"command\":\"npm test\"}}' |")
        .append(" PATH=\"" + programs + ":$PATH\"")
        .append(" sh " + HOOK + " PermissionRequest >/dev/null; echo done\n")
        .flush();
    client.inputReader().readLine();
  }

  /** Returns whether the agent of a call is alive, and has made no progress at this time. */
  boolean lacksProgress(SituationStep call) {
    return call.option("--agent")
        .flatMap(inRun(call).registry()::getAgent)
        .filter(it -> it.liveness() != Liveness.DEAD)
        .flatMap(it -> inRun(call).registry().activity(it.agentId()))
        .filter(it -> it.lastProgress().isBefore(clock.now().wall()))
        .isPresent();
  }

  void killAll() {
    threads.values().forEach(ExecutorService::shutdown);
    threads.clear();
    processes.keySet().forEach(this::kill);
    namesakes.forEach(it -> it.destroyForcibly().onExit().join());
  }

  void suspend(String agent, boolean stopped) throws Exception {
    long pid = process(agent).pid();
    new ProcessBuilder("sh", "-c", (stopped ? "kill -STOP " : "kill -CONT ") + pid)
        .start()
        .waitFor();
    Path state = Path.of("/proc/" + pid + "/stat");
    SituationMaker.until(
        "the signal arrives", () -> Files.readString(state).contains(") T ") == stopped);
  }

  void kill(String agent) {
    // Unlike the process, its handle leaves the output readable.
    process(agent).toHandle().destroyForcibly();
    process(agent).onExit().join();
  }

  /** Kills an agent's process and then its children, so that no {@code exec} records their end. */
  void killTree(String agent) throws Exception {
    List<ProcessHandle> children = process(agent).descendants().toList();
    kill(agent);
    for (ProcessHandle child : children) {
      child.destroyForcibly();
      // Unlike its entry in /proc, the program of a dead process is gone before it is reaped.
      SituationMaker.until("the child dies", () -> child.info().command().isEmpty());
    }
  }

  private Process process(String agent) {
    return Optional.ofNullable(processes.get(agent)).orElseThrow();
  }

  private AgentSynchronizer inRun(SituationStep step) {
    return step.scope().run().isPresent()
        ? InternalAccess.in(synchronizer, step.scope())
        : synchronizer;
  }
}
