package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.Main;
import io.agentsync.cli.testing.LocalEnsemble;
import io.agentsync.cli.testing.LocalPostgres;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The tool says the same on a machine that shares neither a clock nor processes with the agents.
 */
@Tag("needs-time")
class AnotherMachineTest {

  private static final List<String> APART =
      List.of(
          "unshare",
          "--map-root-user",
          "--pid",
          "--time",
          "--monotonic=86400",
          "--mount-proc",
          "--kill-child");

  private static final List<String> KINDS = List.of("dead", "hung", "late", "healthy");

  private static final Map<String, String> EXPECTED =
      Map.of(
          "java-dead", "DEAD DIED",
          "exec-dead", "DEAD DIED",
          "java-hung", "ALIVE ",
          "exec-hung", "ALIVE ",
          "java-late", "ALIVE SILENT",
          "exec-late", "(LATE|SUSPECT) SILENT",
          "java-healthy", "ALIVE BUSY",
          "exec-healthy", "ALIVE BUSY");

  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void stop() {
    for (Process process : started) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void timesAreRightWithAWallClockThatIsAnHourOff(int hours) {
    Tool here = Tool.in(Map.of("AGENT_SYNC_STORE", LocalEnsemble.freshLocation()));
    Optional<Domain> boot = Optional.of(new Domain("another-boot", Optional.of("1")));
    Tool there =
        here.by(
            () -> new Moment(Instant.now().plus(Duration.ofHours(hours)), boot, System.nanoTime()));
    here.run("register", "b");

    String arrival =
        there.run("arrive", "p", "--agent", "a", "--with", "b", "--timeout", "630s").out();

    assertThat(arrival).containsPattern("Deadline: in (10m|10 min)");
    assertThat(there.run("registry").out())
        .contains("ALIVE")
        .doesNotContainPattern("\\b(1 ?h|59 ?m)");
    assertThat(there.run("stats", "--check").code()).isZero();
    assertThat(here.run("stats", "--check").code()).isZero();
  }

  @Test
  @Tag("full-size-only")
  void everyKindOfAgentGetsTheSameDiagnosis() throws Exception {
    List<String> probe = new ArrayList<>(APART);
    probe.add("true");
    assumeTrue(
        new ProcessBuilder("sh", "-c", String.join(" ", probe)).start().waitFor() == 0,
        "needs namespaces");
    LocalPostgres.run(this::compareDiagnoses);
  }

  private void compareDiagnoses(String location) throws Exception {
    Tool here = Tool.in(Map.of("AGENT_SYNC_STORE", location));
    for (String kind : KINDS) {
      for (String agent : List.of("java-" + kind, "exec-" + kind)) {
        here.run("arrive", "for-" + agent, "--agent", "a", "--with", agent, "--timeout", "1h");
      }
    }
    List<String> java = tool(location);
    java.subList(java.indexOf(Main.class.getName()), java.size()).clear();
    java.addAll(List.of(Agents.class.getName(), location));
    start(java, "java-hung", "java-late", "java-healthy");
    start(java, "java-dead");
    start(tool(location), "exec", "exec-dead", "--", "sh", "-c", "kill -9 $$");
    start(tool(location), "exec", "exec-hung", "--", "sleep", "600");
    start(
        tool(location),
        "exec",
        "exec-healthy",
        "--",
        "sh",
        "-c",
        "while :; do echo working; sleep 1; done");
    // Its machine can see the process, so only an agent without one is graded by its heartbeats.
    here.run("register", "exec-late");

    Map<String, String> own;
    Map<String, String> other = Map.of();
    long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
    do {
      Thread.sleep(2000);
      own = verdicts(subcommand -> here.run(subcommand, "--json").json());
      if (isSettled(own)) {
        other = verdicts(subcommand -> elsewhere(location, subcommand));
      }
    } while (!(isSettled(own) && own.equals(other)) && System.nanoTime() < end);

    assertThat(isSettled(own)).as(own.toString()).isTrue();
    assertThat(other).isEqualTo(own);
  }

  private interface Observer {
    JsonNode run(String subcommand) throws Exception;
  }

  private static boolean isSettled(Map<String, String> verdicts) {
    return EXPECTED.entrySet().stream()
        .allMatch(it -> verdicts.getOrDefault(it.getKey(), "").matches(it.getValue() + ".*"));
  }

  /** Returns the liveness of each agent, followed by the causes that name it. */
  private static Map<String, String> verdicts(Observer observer) throws Exception {
    Map<String, String> verdicts = new TreeMap<>();
    for (JsonNode agent : observer.run("registry").path("agents")) {
      verdicts.put(agent.path("id").asString(), agent.path("liveness").asString());
    }
    for (JsonNode cause : observer.run("diagnose").path("causes")) {
      String verdict =
          " " + cause.path("kind").asString() + " " + cause.path("severity").asString();
      cause
          .path("agents")
          .forEach(agent -> verdicts.merge(agent.asString(), verdict, String::concat));
    }
    return verdicts;
  }

  private static JsonNode elsewhere(String location, String subcommand) throws Exception {
    List<String> command = new ArrayList<>(APART);
    command.addAll(tool(location));
    command.addAll(List.of(subcommand, "--json"));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return JsonMapper.shared().readTree(out);
  }

  private static List<String> tool(String location) {
    List<String> command = Tool.command(Path.of(""));
    command.set(command.size() - 1, location);
    command.add(1, "-XX:-UsePerfData");
    return command;
  }

  private void start(List<String> program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    started.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  /** Runs Java agents that behave as their names say. */
  public static final class Agents {

    private Agents() {}

    public static void main(String[] args) {
      AgentSynchronizer sync = AgentSynchronizer.open(args[0]);
      for (String name : List.of(args).subList(1, args.length)) {
        new Thread(() -> behave(sync.agent(name).join())).start();
      }
    }

    private static void behave(Agent agent) {
      try {
        switch (agent.name()) {
          case "java-dead" -> Runtime.getRuntime().halt(1);
          case "java-hung" -> agent.doing("waiting for a latch");
          case "java-late" -> agent.doing("a short step", Duration.ofSeconds(1));
          default -> {
            for (int step = 0; step < 1000; step++) {
              agent.doing("step " + step);
              Thread.sleep(1000);
            }
          }
        }
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
