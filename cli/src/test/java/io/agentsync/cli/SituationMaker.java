package io.agentsync.cli;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.SystemTime;
import io.agentsync.model.Moment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes one situation in a store of its own, with real processes. */
final class SituationMaker implements AutoCloseable {

  private static final Path HOOK =
      Page.ROOT.resolve("cli/src/main/resources/io/agentsync/cli/setup/agent-sync-hook.sh");

  private final Path store;
  private final AgentSynchronizer synchronizer;
  private final Map<String, Process> processes = new HashMap<>();
  private Duration passed = Duration.ZERO;

  SituationMaker(Path store) {
    this.store = store;
    this.synchronizer = AgentSynchronizer.builder().store(store.toString()).build();
  }

  /** Returns the tool at the time to which the steps have led. */
  Tool tool() {
    return Tool.on(store).by(this::now);
  }

  Moment now() {
    Moment real = SystemTime.INSTANCE.now();
    return new Moment(real.wall().plus(passed), real.domain(), real.nanos() + passed.toNanos());
  }

  void make(Situation situation) throws IOException {
    for (String step : situation.steps()) {
      String[] words = step.split(" ", -1);
      switch (words[0]) {
        case "later" -> passed = passed.plus(Duration.parse("PT" + words[1]));
        case "start" -> start(words[1]);
        case "kill" -> kill(words[1]);
        case "ask" -> ask(words[1]);
        case "damage" -> damage(words[1]);
        default -> run(words);
      }
    }
  }

  private void run(String[] words) throws IOException {
    if (!words[words.length - 1].equals("&")) {
      tool().run(words);
      return;
    }
    String[] command = Arrays.copyOf(words, words.length - 1);
    String agent = command[List.of(command).indexOf("--agent") + 1];
    ProcessBuilder builder = new ProcessBuilder(Tool.command(store, command));
    processes.put(
        agent,
        builder
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start());
    long patience = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (!arrived(words[1], agent)) {
      if (System.nanoTime() - patience > 0) {
        throw new IllegalStateException(agent + " did not arrive at " + words[1]);
      }
      Thread.onSpinWait();
    }
  }

  private boolean arrived(String syncId, String agent) {
    return synchronizer.listActiveSyncPoints().stream()
        .anyMatch(point -> point.syncId().equals(syncId) && point.arrived().contains(agent));
  }

  private void start(String agent) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh").redirectErrorStream(true);
    shell.environment().put("AGENT_SYNC_STORE", store.toString());
    processes.put(agent, synchronizer.registry().startAgent(agent, "", shell));
  }

  private void kill(String agent) {
    Process process = Optional.ofNullable(processes.remove(agent)).orElseThrow();
    process.destroyForcibly().onExit().join();
  }

  private void ask(String agent) throws IOException {
    Process client = Optional.ofNullable(processes.get(agent)).orElseThrow();
    client
        .outputWriter()
        .append("echo '{\"tool_name\":\"Bash\",\"tool_input\":{\"command\":\"npm test\"}}' |")
        .append(" sh " + HOOK + " PermissionRequest >/dev/null; echo done\n")
        .flush();
    client.inputReader().readLine();
  }

  private void damage(String syncId) throws IOException {
    Path journal;
    try (var files = Files.walk(store)) {
      journal =
          files
              .filter(file -> file.getFileName().toString().equals(syncId + ".jsonl"))
              .findFirst()
              .orElseThrow();
    }
    Files.write(journal, "garbage\n".getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    synchronizer.close();
  }
}
