package io.agentsync.cli.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.Installed;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.TestSize;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever its size and speed, an output is stored whole by exec, step and fanout. */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(300)
class OutputSizesTest {

  private static final int KIB = 1024;

  /** The small size has the limits of a usual pipe, a record and an enlarged pipe. */
  private static final List<Integer> MULTIPLES =
      TestSize.FULL ? IntStream.rangeClosed(1, 32).boxed().toList() : List.of(1, 4, 8);

  /** Scripts that print the first $1 bytes of the file $0. */
  private static final List<String> WRITERS =
      List.of(
          "head -c $1 \"$0\"",
          "dd if=\"$0\" bs=$1 count=1 2>/dev/null",
          "head -c $1 \"$0\" | dd obs=900 2>/dev/null",
          "head -c 1000 \"$0\"; sleep 0.05; head -c $1 \"$0\" | tail -c +1001");

  private static final String TEXT =
      new Random(1)
          .ints(2049 * KIB, 'a', 'z' + 1)
          .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
          .toString();

  private static final String PRINT_AND_EXIT = "console.log('x'.repeat(2 << 20)); process.exit(0)";

  enum Runner {
    EXEC,
    STEP,
    FANOUT
  }

  @TempDir Path directory;
  private String source = "";
  private int jobs;

  @BeforeEach
  void writeTheText() throws IOException {
    source = Files.writeString(directory.resolve("text"), TEXT).toString();
  }

  private Tool tool() {
    return Tool.in(
        Map.of(
            "AGENT_SYNC_STORE", directory.resolve("store").toString(),
            "AGENT_SYNC_JOB", "j" + jobs,
            "XDG_CACHE_HOME", directory.resolve("a cache").toString()));
  }

  /** Runs a command in a new job, and returns the result that the store has. */
  private String stored(Runner runner, String... command) {
    jobs++;
    String start =
        switch (runner) {
          case EXEC -> "exec w --deliver-to g --stdout --";
          case STEP -> "step g --";
          case FANOUT -> "fanout g --files " + source + " --";
        };
    Ran ran = tool().run(Tool.plus(start.split(" ", -1), command));
    assertThat(ran.code()).as("%s: %s", List.of(command), ran.err()).isZero();
    if (runner == Runner.EXEC) {
      tool().run("gather", "g", "--agent", "lead", "--from", "w", "-q");
    }
    return tool().run("wait", "g", "--json").json().get("results").iterator().next().asString();
  }

  private static IntStream sizesAround(int multiple) {
    return IntStream.rangeClosed(multiple * 64 * KIB - 1, multiple * 64 * KIB + 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"EXEC", "STEP"})
  void outputsAroundEveryMultipleOf64KibAreStoredWhole(Runner runner) {
    for (int multiple : MULTIPLES) {
      for (int size : sizesAround(multiple).toArray()) {
        String writer = WRITERS.get((size + multiple) % WRITERS.size());
        String result = stored(runner, "sh", "-c", writer, source, Integer.toString(size));
        assertThat(result.equals(TEXT.substring(0, size))).as("%d from %s", size, writer).isTrue();
      }
    }
  }

  @Test
  void aBatchStoresOutputsAroundEveryMultipleOf64KibWhole() {
    for (int multiple : MULTIPLES) {
      jobs++;
      StringBuilder inputs = new StringBuilder();
      StringBuilder expected = new StringBuilder();
      for (int size : sizesAround(multiple).toArray()) {
        inputs.append(
            WRITERS.stream()
                .map(it -> "set -- " + size + "; " + it + "\n")
                .collect(Collectors.joining()));
        expected.append((TEXT.substring(0, size) + "\n").repeat(WRITERS.size()));
      }

      Ran ran =
          tool()
              .reading(
                  new ByteArrayInputStream(inputs.toString().getBytes(UTF_8)),
                  "fanout",
                  "g",
                  "--",
                  "sh",
                  "-c",
                  "{}",
                  source);

      assertThat(ran.out().contentEquals(expected))
          .as("%d × 64 KiB: %s", multiple, ran.err())
          .isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void writingToDevStdoutLosesNothing(Runner runner) {
    assertThat(
            stored(runner, "sh", "-c", "echo a; echo b >/dev/stdout; echo c >/dev/stdout; echo d"))
        .isEqualTo("a\nb\nc\nd\n");
  }

  @ParameterizedTest
  @EnumSource
  void nodeLosesNothingByExiting(Runner runner) {
    Installed.assumeInstalled("node");

    assertThat(stored(runner, "node", "-e", PRINT_AND_EXIT).length()).isEqualTo(2048 * KIB + 1);
  }

  @ParameterizedTest
  @EnumSource
  void nodeInAScriptWithItsOwnOptionsLosesNoLine(Runner runner) {
    Installed.assumeInstalled("node");
    String lines = "for (let i = 0; i < 5000; i++) console.log('x'.repeat(899)); process.exit(0)";

    assertThat(
            stored(runner, "sh", "-c", "NODE_OPTIONS=--no-warnings node -e \"$0\"", lines).length())
        .isEqualTo(5000 * 900);
  }

  @Test
  void nodeByItsFullPathLosesNothing() {
    String node = node();

    assertThat(stored(Runner.STEP, node, "-e", PRINT_AND_EXIT).length()).isEqualTo(2048 * KIB + 1);
  }

  private String node() {
    Installed.assumeInstalled("node");
    return stored(Runner.STEP, "node", "-p", "process.execPath").strip();
  }

  @ParameterizedTest
  @EnumSource
  void nodeByItsFullPathInAScriptLosesNothing(Runner runner) {
    String script = node() + " -e \"$0\"; echo end >/dev/stdout";

    assertThat(stored(runner, "sh", "-c", script, PRINT_AND_EXIT).length())
        .isEqualTo(2048 * KIB + 5);
  }

  @Test
  void aNodeThatNodeStartsLosesNothing() {
    Installed.assumeInstalled("node");
    String parent =
        "child_process.spawn(process.execPath, ['-e', process.argv[1]], {stdio: 'inherit'})";

    assertThat(stored(Runner.STEP, "node", "-e", parent, PRINT_AND_EXIT).length())
        .isEqualTo(2048 * KIB + 1);
  }

  @Test
  void nodeByItsFullPathDoesNotPassThePreloadOn() {
    assertThat(stored(Runner.STEP, "sh", "-c", node() + " -p process.env.NODE_OPTIONS"))
        .doesNotContain("require");
  }

  @Test
  void otherCommandsGetNoPreload() {
    assertThat(stored(Runner.STEP, "env")).doesNotContain("--require");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "env -i PATH=$(dirname %s) node"})
  @NeedsProc
  void aNodeThatBypassesTheWrapperIsNeverStoredCut(String start) throws IOException {
    String node = node();
    Path script =
        Files.writeString(
            directory.resolve("work.sh"),
            start.formatted(node) + " -e \"console.log('x'.repeat(2 << 20)); process.exit(0)\"");

    Ran ran =
        tool()
            .reading(
                new ByteArrayInputStream("a\n".repeat(20).getBytes(UTF_8)),
                "fanout",
                "f",
                "--json",
                "--",
                "sh",
                script.toString());

    assertThat(ran.json().get("results").valueStream().map(it -> it.asString().length()))
        .allMatch(length -> length == 2048 * KIB + 1);
  }

  /** A shim may also search the PATH, as the second one does, and must not loop. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo 42",
        "PATH=$(echo \"$PATH\" | sed \"s#:${0%/node}##\"); exec node \"$@\"",
        "exec \"$(IFS=:; for d in $PATH; do [ -x \"$d/node\" -a \"$d/node\" != \"$0\" ] && echo \"$d/node\"; done | head -1)\" \"$@\""
      })
  void aCommandGetsTheNodeThatItHasPutOnItsPath(String shim) throws IOException {
    Installed.assumeInstalled("node");
    Path chosen = Files.createDirectory(directory.resolve("chosen"));
    Checkout.makeExecutable(
        Files.writeString(chosen.resolve("node"), "#!/bin/sh\nprintf 'chosen '\n" + shim));
    String use = "PATH=${PATH%%:*}:$0:${PATH#*:}; node -p 42";

    assertThat(stored(Runner.STEP, "sh", "-c", use, chosen.toString())).matches("(chosen )+42\n");
  }

  @Test
  void nodeKeepsItsOptionsAndItsEnvironment() {
    Installed.assumeInstalled("node");
    String script = "process.title + ' ' + process.env['a-b']";

    assertThat(
            stored(Runner.STEP, "env", "NODE_OPTIONS=--title=own", "a-b=c", "node", "-p", script))
        .isEqualTo("own c\n");
  }

  @Test
  void nodeStillRunsAfterTheCacheWasDeleted() {
    Installed.assumeInstalled("node");
    String cache = directory.resolve("a cache").toString();

    assertThat(stored(Runner.STEP, "sh", "-c", "rm -r \"$0\" && node -p 42", cache))
        .isEqualTo("42\n");
  }

  @Test
  void nodeStillRunsIfItMayReadNoFile() {
    Installed.assumeInstalled("node");
    String script =
        "node --permission -p 42 2>/dev/null || node --experimental-permission -p 42 2>/dev/null";

    assertThat(stored(Runner.STEP, "sh", "-c", script)).isEqualTo("42\n");
  }
}
