package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ReleasedBuild;
import io.agentsync.cli.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the installation guide's steps in their printed order, with a night after each machine's
 * part. One machine checks and cleans up, and another one runs a job whose inputs keep changing.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class UpgradeStepsTest {

  @TempDir Path directory;
  private List<String> monitor = List.of();
  private List<String> worker = List.of();
  private boolean cleansUp = true;
  private final StringBuilder cleanups = new StringBuilder();
  private int nights;

  @ParameterizedTest
  @ValueSource(strings = {"9fd4d8fb", "1b16d44b"})
  void aNightlyJobSurvivesEveryStep(String release, @TempDir Path scratch) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String jar = ReleasedBuild.jar(release, scratch).toString();
    monitor = List.of(java, "-XX:TieredStopAtLevel=1", "-jar", jar);
    worker = monitor;
    night();
    night();

    for (String step : steps()) {
      if (step.startsWith("Install the new tool")) {
        monitor = Tool.java(Main.class.getName());
        night();
        worker = monitor;
        night();
      } else if (step.matches("Turn (on|off) the cleanup.*")) {
        cleansUp = step.startsWith("Turn on");
        cleanups.setLength(0);
        night();
      }
    }

    assertThat(worker).doesNotContain(jar);
    assertThat(cleanups).contains("Deleted the outdated parts of 1 job");
  }

  private static List<String> steps() throws Exception {
    String page = Files.readString(Page.ROOT.resolve("docs/install.md"));
    return page.substring(page.indexOf("## Upgrading"))
        .lines()
        .filter(it -> it.matches("\\d\\. .*"))
        .map(it -> it.substring(3))
        .toList();
  }

  private void night() throws Exception {
    if (cleansUp) {
      cleanups.append(run(monitor, "", "cleanup --older-than=7d --history-older-than=0s"));
    }
    String today = "day" + ++nights;
    run(worker, "same\n" + today, "fanout f --job digest -- sh -c echo>>calls");
    assertThat(Files.readAllLines(directory.resolve("calls"))).hasSize(1 + nights);
    run(monitor, "", "stats --check");
  }

  private String run(List<String> tool, String input, String arguments) throws Exception {
    List<String> command = new ArrayList<>(tool);
    command.addAll(List.of(arguments.split(" ", -1)));
    Path output = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectInput(Files.writeString(directory.resolve("input"), input).toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .put("AGENT_SYNC_STORE", Files.createDirectories(directory.resolve("store")).toString());
    int code = builder.start().waitFor();
    assertThat(code).as("night %d, %s: %s", nights, arguments, Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
