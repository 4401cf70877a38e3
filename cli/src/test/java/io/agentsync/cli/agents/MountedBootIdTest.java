package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.health.EndingCheck;
import io.agentsync.cli.testing.Container;
import io.agentsync.cli.testing.ProcessTree;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.machine.Machine;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Containers that mount their own boot ID, as under LXC. A place is either {@code host}, or a
 * container's name and the number of its start, such as {@code box-1}.
 */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
class MountedBootIdTest {

  private static final String ENTER =
      "mount --bind \"$0\" " + Machine.BOOT_ID + " && hostname \"$1\" && shift && exec \"$@\"";

  @TempDir private Path directory;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void needsContainers() {
    assumeTrue(Container.WORKS, "needs namespaces");
  }

  @AfterEach
  void killAll() throws Exception {
    for (Process process : started) {
      ProcessTree.kill(process);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "box-1, host,  false",
    "host,  box-1, false",
    "box-1, web-1, false",
    "box-1, box-2, true"
  })
  void sp14_aWaitIsAbortedOnlyAfterARestartOfItsOwnContainer(
      String waiter, String cleaner, boolean aborted) throws Exception {
    run(waiter, "arrive", "p", "--agent=worker", "--with=lead", "--timeout=1h");

    run(cleaner, "cleanup");

    assertThat(Files.readString(store().resolve("syncpoints/p.jsonl")).contains("rebooted"))
        .isEqualTo(aborted);
  }

  @Test
  void r02_theHostDoesNotTakeAFreshHeartbeatForOneBeforeAReboot() throws Exception {
    run("box-1", "register", "worker");

    assertThat(run("host", "registry")).contains("UNKNOWN");
  }

  @Test
  void r02_aCheckInTheSameContainerFindsAFrozenAgent() throws Exception {
    startWorker();
    List<String> java = Tool.java(EndingCheck.class.getName());
    java.add(directory.toString());
    Process check = start("box-1", java);

    // To a check whose clock is ahead, exec has sent no heartbeat for that long.
    try (Writer request = check.outputWriter()) {
      request.write("store false PT2M\n");
    }

    assertThat(output(check)).endsWith("alarm\n");
  }

  @Test
  void r02_aCheckInTheSameContainerProvesADeath() throws Exception {
    ProcessTree.kill(startWorker());

    assertThat(run("box-1", "registry")).contains("DEAD");
  }

  @ParameterizedTest
  @CsvSource({"host, box-1", "box-1, host"})
  void doctorSaysOnBothSidesWhatCannotBeCompared(String agent, String doctor) throws Exception {
    run(agent, "register", "worker");

    assertThat(run(doctor, "doctor", "-o", "plain"))
        .contains("the container box has its own boot ID");
  }

  private Path store() {
    return directory.resolve("store");
  }

  private String run(String place, String... words) throws Exception {
    return place.equals("host")
        ? Tool.on(store()).run(words).out()
        : output(start(place, Tool.command(store(), words)));
  }

  private Process start(String place, List<String> command) throws IOException {
    Path id = Files.writeString(directory.resolve(place), place);
    List<String> words =
        new ArrayList<>(List.of("unshare", "--map-root-user", "--mount", "--uts", "sh", "-c"));
    words.addAll(List.of(ENTER, id.toString(), place.substring(0, place.indexOf('-'))));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().put("TMPDIR", directory.toString());
    Process process = builder.start();
    started.add(process);
    return process;
  }

  private Process startWorker() throws Exception {
    Process exec = start("box-1", Tool.command(store(), "exec", "worker", "cat"));
    Path journal = store().resolve("agents/worker.jsonl");
    SituationMaker.until(
        "the command is registered",
        () -> Files.exists(journal) && Files.readString(journal).contains("execSession"));
    return exec;
  }

  private static String output(Process process) throws Exception {
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return text;
  }
}
