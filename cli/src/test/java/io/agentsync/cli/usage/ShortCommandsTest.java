package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Agents that are only there for the length of a command, and never at the same time. */
class ShortCommandsTest {

  private static final List<String> AGENTS = List.of("a", "b", "c");
  private static final int GENERATIONS = TestSize.of(2, 3);

  @TempDir Path directory;

  /** An agent with the one number that it keeps between its commands. */
  private final class Agent {
    private final String name;
    private long after;
    private final List<Long> completed = new ArrayList<>();

    Agent(String name) {
      this.name = name;
    }

    /** Runs one command. What goes wrong with it is decided by chance. */
    void visit(Random chance) throws Exception {
      Path answer = Files.createTempFile(directory, name, ".json");
      Process command =
          new ProcessBuilder(
                  Tool.command(
                      directory.resolve("store"),
                      "arrive",
                      "p",
                      "--agent=" + name,
                      "--with=a,b,c",
                      "--after=" + after,
                      "--json"))
              .redirectOutput(answer.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (chance.nextInt(4) == 0) {
        command.waitFor(chance.nextInt(600), TimeUnit.MILLISECONDS);
        command.destroyForcibly();
      }
      assertThat(command.waitFor(60, TimeUnit.SECONDS)).isTrue();
      boolean lost = chance.nextInt(4) == 0;
      if (command.exitValue() == 0 && !lost) {
        read(answer);
      }
    }

    private void read(Path answer) throws IOException {
      JsonNode told = JsonMapper.shared().readTree(Files.readString(answer));
      if (told.get("success").asBoolean()) {
        completed.add(told.get("generation").asLong());
      }
      after = told.get("after").asLong();
    }

    boolean done() {
      return completed.size() == GENERATIONS;
    }
  }

  @Tag("needs-time")
  @Test
  void sp18_theyMeetInTheSameGenerations_whateverHappensToTheirCommands() throws Exception {
    long seed = TestSize.SEED;
    Random chance = new Random(seed);
    List<Agent> agents = AGENTS.stream().map(Agent::new).toList();
    long end = System.nanoTime() + Duration.ofMinutes(5).toNanos();
    while (!agents.stream().allMatch(Agent::done)) {
      assertThat(System.nanoTime()).as("seed %d", seed).isLessThan(end);
      List<Agent> busy = agents.stream().filter(agent -> !agent.done()).toList();
      busy.get(chance.nextInt(busy.size())).visit(chance);
      if (chance.nextInt(5) == 0) {
        Tool.on(directory.resolve("store")).run("cleanup");
      }
    }

    for (Agent agent : agents) {
      assertThat(agent.completed)
          .as("%s, seed %d", agent.name, seed)
          .isEqualTo(LongStream.rangeClosed(1, GENERATIONS).boxed().toList());
    }
  }
}
