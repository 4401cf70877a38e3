package io.agentsync.cli.agents;

import static io.agentsync.testing.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.Installed;
import io.agentsync.testing.TestSize;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code phases} in processes of its own, with signals and kills. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class PhasesProcessesTest {

  private static final String HANG = "echo $$ >pid.new; mv pid.new pid; exec /bin/sleep 100";

  @TempDir Path directory;
  private String store = "store";
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void endAll() {
    started.forEach(it -> it.descendants().forEach(ProcessHandle::destroyForcibly));
    started.forEach(it -> it.destroyForcibly().onExit().join());
  }

  private Process start(String name, String temporary, String... arguments) throws IOException {
    String[] words = Tool.plus(new String[] {"phases", "x", "--agent", name}, arguments);
    ProcessBuilder builder =
        new ProcessBuilder(Tool.command(directory.resolve(store), words))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("out").toFile()));
    builder
        .environment()
        .put("TMPDIR", Files.createDirectories(directory.resolve(temporary)).toString());
    Process process = builder.start();
    started.add(process);
    return process;
  }

  private long hangingCommand() throws Exception {
    until(() -> Files.exists(directory.resolve("pid")));
    return Long.parseLong(Files.readString(directory.resolve("pid")).strip());
  }

  /** Unlike a zombie, a running process has a program. */
  private static boolean isRunning(long pid) {
    return Files.exists(Path.of("/proc/" + pid + "/exe"));
  }

  /** The first command can be found only by its process ID, and the second only by its variable. */
  @ParameterizedTest
  @CsvSource({"-i, tmp", "A=b, other-tmp"})
  void theSuccessorOfAKilledMemberStopsItsCommandFirst(String environment, String temporary)
      throws Exception {
    Process killed = start("a", "tmp", "--with=a", "env", environment, "/bin/sh", "-c", HANG);
    long old = hangingCommand();
    until(() -> recordsIn("tmp") > 0);
    killed.destroyForcibly().waitFor();
    assertThat(isRunning(old)).isTrue();

    String check = "[ ! -e /proc/%d/exe ] && exit 9".formatted(old);
    Files.createSymbolicLink(directory.resolve("link"), directory.resolve(store));
    store = "link";
    Process successor = start("a", temporary, "--with=a", "sh", "-c", check);

    assertThat(successor.waitFor()).isEqualTo(9);
    assertThat(directory.resolve(temporary)).isEmptyDirectory();
  }

  private long recordsIn(String temporary) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve(temporary))) {
      return files.filter(it -> it.endsWith("command") && it.toFile().length() > 0).count();
    }
  }

  @Test
  void aSuccessorLeavesAloneWhatAnEarlierPhaseHasStarted() throws Exception {
    String script =
        "[ $AGENT_SYNC_ROUND = 1 ] || exit 3; sh -c '%s' >/dev/null 2>&1 &".formatted(HANG);
    start("a", "tmp", "--with=a", "sh", "-c", script).waitFor();
    long server = hangingCommand();

    assertThat(start("a", "tmp", "--with=a", "false").waitFor()).isEqualTo(1);

    assertThat(isRunning(server)).isTrue();
    ProcessHandle.of(server).ifPresent(ProcessHandle::destroy);
  }

  @Test
  void sigtermStopsTheCommand_andPassesTheNameOn() throws Exception {
    Process first = start("a", "tmp", "--with=a", "sh", "-c", HANG);
    long command = hangingCommand();
    Process second = start("a", "tmp", "--with=a", "--until=true", "false");
    until(() -> Files.readString(directory.resolve("out")).contains("waiting for the name a"));
    assertThat(isRunning(command)).isTrue();

    first.toHandle().destroy();

    assertThat(first.waitFor()).isEqualTo(143);
    assertThat(isRunning(command)).isFalse();
    assertThat(second.waitFor()).isZero();
  }

  @Test
  void diagnoseSaysWhereACommandHangs() throws Exception {
    start("a", "tmp", "--with=b", "sh", "-c", HANG);
    start("b", "tmp", "--with=a", "true");
    String cause = "sleep (pid %d) is sleeping".formatted(hangingCommand());
    Tool tool = Tool.on(directory.resolve("store"));

    until(() -> tool.run("diagnose").out().contains(cause));

    assertThat(tool.run("diagnose").out()).contains("x in round 1");
  }

  @Test
  void aMemberKeepsWaitingAfterItsTimeout() throws Exception {
    String twice = "--until=test $AGENT_SYNC_ROUND = 2";
    Process early = start("a", "tmp", "--with=b", "--timeout=1s", twice, "true");
    until(() -> Files.readString(directory.resolve("out")).contains("keeps waiting at x"));

    start("b", "tmp", "--with=a", twice, "true");

    assertThat(early.waitFor()).isZero();
  }

  @Test
  void inAJob_theTeamIsToldToRestartOnlyTheMemberThatHasFailed() throws Exception {
    start("a", "tmp", "--with=b", "--job=j", "--timeout=5s", "true");
    start("b", "tmp", "--with=a", "--job=j", "sh", "-c", "sleep 2; echo Error: no key >&2; exit 1");

    until(() -> Files.readString(directory.resolve("out")).contains("after attempt 1"));

    assertThat(directory.resolve("out"))
        .content()
        .contains("b died (Error: no key)", "it rejoins where the team is")
        .doesNotContain("run all agents again");
  }

  @Test
  void aMemberNeedsNoSpawnHelper_whichAnUpdateOfJavaWouldReplace() throws Exception {
    Installed.assumeInstalled("strace");
    Path trace = directory.resolve("trace");
    ProcessBuilder traced =
        new ProcessBuilder("strace", "-f", "--seccomp-bpf", "-e", "execve", "-o", trace.toString());
    traced
        .command()
        .addAll(
            Tool.command(
                directory.resolve(store), "phases", "x", "--agent=a", "--with=a", "/bin/false"));

    traced.start().waitFor();

    assertThat(trace).content().contains("execve(\"/bin/false\"").doesNotContain("jspawnhelper");
  }

  private record Usage(long heapKib, int threads, int descriptors, long files) {}

  @Test
  @Timeout(1800)
  void aMemberStaysLevel() throws Exception {
    int first = TestSize.of(140, 1_000);
    int last = first + TestSize.of(128, 10_000);
    String pause =
        "case $AGENT_SYNC_ROUND in %d|%d) mkfifo pause; cat pause; esac; test $AGENT_SYNC_ROUND = %2$d"
            .formatted(first, last);
    Process member = start("a", "tmp", "--with=b,c", "--stdout", "--until", pause, "echo", "a");
    start("b", "tmp", "--with=a,c", "true");
    start("c", "tmp", "--with=a,b", "true");

    Usage early = usageAtPause(member);
    Usage late = usageAtPause(member);

    String both = early + " and " + late;
    // The journal that the member has in memory rotates after 128 rounds.
    assertThat(late.heapKib()).as(both).isLessThan(early.heapKib() + 1024);
    assertThat(late.threads()).as(both).isLessThanOrEqualTo(early.threads() + 3);
    assertThat(late.descriptors()).as(both).isLessThanOrEqualTo(early.descriptors() + 3);
    assertThat(late.files()).as(both).isEqualTo(early.files());
  }

  private Usage usageAtPause(Process member) throws Exception {
    Path pause = directory.resolve("pause");
    until(() -> Files.exists(pause));
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process histogram = new ProcessBuilder(jcmd, "" + member.pid(), "GC.class_histogram").start();
    Matcher total =
        Pattern.compile("Total +\\d+ +(\\d+)")
            .matcher(new String(histogram.getInputStream().readAllBytes(), UTF_8));
    assertThat(total.find()).isTrue();
    Usage usage;
    try (Stream<Path> files = Files.walk(directory.resolve("tmp"))) {
      usage =
          new Usage(
              Long.parseLong(total.group(1)) / 1024,
              entries(member, "task"),
              entries(member, "fd"),
              files.count());
    }
    Files.writeString(Files.move(pause, directory.resolve("pause" + histogram.pid())), "");
    return usage;
  }

  private static int entries(Process process, String folder) {
    return Objects.requireNonNull(new File("/proc/" + process.pid(), folder).list()).length;
  }
}
