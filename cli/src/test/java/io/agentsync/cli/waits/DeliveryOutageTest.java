package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers in real processes, for which a limit on the size of files stands for a full disk. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("needs-time")
class DeliveryOutageTest {

  private static final String RESULT = "x".repeat(100_000);
  private static final String EXEC = "exec w --deliver-to g --payload @out -- mv in out";
  private static final String DELIVER = "deliver g --agent w --payload - <in";

  @TempDir Path directory;
  private Process worker;
  private BufferedReader errors;

  @AfterEach
  void end() throws InterruptedException {
    worker.destroyForcibly().waitFor();
  }

  private void startAndAwaitRetries(String call, int mostKib) throws IOException {
    Files.writeString(directory.resolve("in"), '"' + RESULT + '"');
    List<String> command =
        new ArrayList<>(
            List.of("bash", "-c", "ulimit -S -f " + mostKib + "; exec \"$@\" -q " + call, "bash"));
    command.addAll(Tool.command(directory.resolve("store")));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("TMPDIR", directory.toString());
    worker = builder.start();
    errors = worker.errorReader(StandardCharsets.UTF_8);
    awaitLineWith("is retrying for 10m");
  }

  private void makeRoom() throws IOException, InterruptedException {
    new ProcessBuilder("prlimit", "--fsize=unlimited:", "--pid=" + worker.pid()).start().waitFor();
  }

  private String awaitLineWith(String text) {
    return errors.lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
  }

  private String gathered() {
    return Tool.on(directory.resolve("store"))
        .run("gather", "g", "--agent", "lead", "--from", "w", "--timeout", "1ms", "--json")
        .json()
        .at("/results/w")
        .asString();
  }

  @ParameterizedTest
  @ValueSource(strings = {EXEC, DELIVER})
  void sp12_aResultArrivesOnceTheStoreHasRoomAgain(String call) throws Exception {
    startAndAwaitRetries(call, 64);

    makeRoom();

    assertThat(worker.waitFor()).isZero();
    assertThat(gathered()).isEqualTo(RESULT);
  }

  @ParameterizedTest
  @ValueSource(strings = {EXEC, DELIVER})
  void sp12_aSignalEndsTheRetriesWithACommandThatDeliversTheResult(String call) throws Exception {
    startAndAwaitRetries(call, 64);

    worker.toHandle().destroy();

    String advice = awaitLineWith("run: sync-diag ").split("run: sync-diag ", 2)[1];
    assertThat(worker.waitFor()).isNotZero();
    assertThat(Tool.in(Map.of()).run(advice.replace("'", "").split(" ", -1)).code()).isZero();
    assertThat(gathered()).isEqualTo(RESULT);
  }

  @Test
  void printedTextCanBeDeliveredAfterAnOutage() throws Exception {
    // The text fits within the limit, but not as JSON, where each quote is escaped.
    String text = "\"".repeat(50_000);
    Files.writeString(directory.resolve("text"), text);
    startAndAwaitRetries("exec w --deliver-to g --stdout -- cat text", 64);
    worker.toHandle().destroy();
    String advice = awaitLineWith("run: sync-diag ").split("run: sync-diag ", 2)[1];
    worker.waitFor();
    Tool.in(Map.of()).run(advice.replace("'", "").split(" ", -1));
    assertThat(gathered()).isEqualTo(text);
  }

  @Test
  void attemptsThatCannotOpenASessionLeaveNoFiles() throws Exception {
    Tool.on(directory.resolve("store")).run("deliver", "other", "--agent", "w");
    startAndAwaitRetries(DELIVER, 0);

    makeRoom();

    assertThat(worker.waitFor()).isZero();
    assertThat(directory.resolve("store/sessions")).isDirectoryNotContaining("glob:**.tmp");
  }
}
