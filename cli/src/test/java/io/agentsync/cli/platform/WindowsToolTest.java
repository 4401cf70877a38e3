package io.agentsync.cli.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.machine.UserShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real {@code sync-diag.cmd}, with command lines as they are typed into cmd.exe. */
@EnabledOnOs(OS.WINDOWS)
@Tag("needs-special-program")
@Timeout(600)
class WindowsToolTest {

  private static final Path LAUNCHER =
      Path.of("../scripts/sync-diag.cmd").toAbsolutePath().normalize();

  private record Result(int code, String out, String err) {}

  @TempDir Path directory;
  private final Map<String, String> environment = new HashMap<>();
  private Path launcher = LAUNCHER;

  @Test
  void aBlockedSyncPointIsShownDiagnosedRepairedAndCleanedUp() throws Exception {
    String arrived = done("--store \"my (1) störe\" arrive build --agent a --with b,c,d");
    environment.put("AGENT_SYNC_STORE", directory.resolve("my (1) störe").toString());

    assertThat(done("--list")).contains("build");
    assertThat(done("--stats -o prometheus")).contains("# TYPE").doesNotContain("\r");
    assertThat(done("--monitor --count 1")).contains("build");
    assertThat(run("--diagnose build").out()).contains("build").doesNotContain("'build#");
    done("extend build 10m");
    done("excuse build b");
    done("force build");
    done("explain build --json --outfile out\\..\\story.json");
    assertThat(Files.readString(directory.resolve("story.json"))).contains("FORCED");

    Matcher suggested =
        Pattern.compile("--store \"(file:.*)\" (wait \"build#1\")").matcher(arrived);
    assertThat(suggested.find()).as(arrived).isTrue();
    // Wine's cmd.exe drops percent escapes from a script's arguments, so this is not one of them.
    environment.put("AGENT_SYNC_STORE", suggested.group(1));
    assertThat(run(suggested.group(2) + " --json").out()).contains("FORCED");
    environment.clear();
    assertThat(done("--store \".\\my (1) störe\" --cleanup --older-than 0s"))
        .contains("1 sync point");
  }

  @Test
  void twoProcessesMeetInTheDefaultStore() throws Exception {
    Process first = start("sync build --agent a --with b --timeout 5m", "first");
    try {
      done("sync build --agent b --with a --timeout 5m");
      assertThat(finish(first, "first").code()).isZero();
    } finally {
      stop(first);
    }
    assertThat(directory.resolve("local/agent-sync/settings")).isDirectory();
    assertThat(done("doctor"))
        .contains("exec, fanout, phases, setup and step are not available", "PASSED");
  }

  @Test
  void aGatherReturnsAPayloadFromOutsideTheCodePageAsUtf8() throws Exception {
    done("deliver job --agent w --payload \"\\\"łódź 日本 *?\\\"\"");

    assertThat(done("gather job --agent lead --from w --json")).contains("łódź 日本 *?");
  }

  @Test
  void theMcpServerReadsLinesThatEndWithCrLf() throws Exception {
    Files.writeString(
        directory.resolve("requests"),
        """
        {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}\r
        {"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"check_in","arguments":{"agent":"coder"}}}\r
        """);

    assertThat(done("mcp < requests")).contains("serverInfo").doesNotContain("\r");
    done("register tester");
    assertThat(done("--registry")).contains("tester");
  }

  @Test
  void notifyRunsItsCommandInCmdAndKeepsStdoutClean() throws Exception {
    done("arrive first --agent a --with b");
    done("arrive second --agent b --with a");
    Files.writeString(directory.resolve("notify.cmd"), "@echo kind=%CAUSE_KIND%: %CAUSE%\r\n");

    Result monitor = run("monitor --count 3 --notify notify.cmd");

    assertThat(monitor.err()).as(monitor.out()).containsPattern("kind=[A-Z]");
    assertThat(monitor.out()).doesNotContain("kind=");
  }

  @Test
  void execAndSetupAreRefused() throws Exception {
    assertThat(run("exec a -- hostname").err())
        .startsWith("sync-diag: exec is not available on Windows");
    assertThat(run("fanout f --job j -- hostname").err())
        .startsWith("sync-diag: fanout is not available on Windows");
    Result setup = run("setup claude");
    assertThat(setup.err()).contains("setup is not available on Windows");
    assertThat(setup.code()).isEqualTo(2);
  }

  @Test
  void locationsThatAreNoLocalDirectoryAreRefused() throws Exception {
    assertThat(run("--store C:\\a*b list").err()).contains("Windows does not allow");
  }

  @Test
  void anInstallationFindsJavaOnThePathAndPassesItsOptionsOn() throws Exception {
    Path home = install();
    Files.copy(
        Path.of("target/sync-diag.jar"),
        Files.createDirectory(home.resolve("lib")).resolve("sync-diag.jar"));
    Path old = Files.createDirectories(directory.resolve("old/bin"));
    Files.createFile(old.resolve("java.exe"));
    Files.writeString(old.resolveSibling("release"), "JAVA_VERSION=\"1.8.0_402\"\r\n");
    environment.put("JAVA_HOME", directory.resolve("old").toString());
    environment.put("PATH", Path.of(System.getProperty("java.home"), "bin").toString());
    environment.put("SYNC_DIAG_JAVA_OPTS", "-Da=b -showversion");

    Result version = run("--version");

    assertThat(version.out()).as(version.err()).startsWith("sync-diag ");
    assertThat(version.err()).contains("Runtime Environment");
  }

  @Test
  void withoutAJarTheLauncherSaysHowToBuild() throws Exception {
    install();

    Result result = run("list");

    assertThat(result.err()).contains("mvn ");
    assertThat(result.code()).isEqualTo(126);
  }

  @Test
  void withoutJavaTheLauncherSaysHowToInstallIt() throws Exception {
    environment.put("JAVA_HOME", directory.toString());
    environment.put("PATH", directory.toString());

    Result result = run("list");

    assertThat(result.err()).contains("Cannot find Java 25", "install Microsoft.OpenJDK.25");
    assertThat(result.code()).isEqualTo(127);
  }

  private Path install() throws IOException {
    Path home = directory.resolve("Program Files (x86)");
    launcher =
        Files.copy(LAUNCHER, Files.createDirectories(home.resolve("bin")).resolve("sync-diag.cmd"));
    return home;
  }

  private String done(String arguments) throws Exception {
    Result result = run(arguments);
    assertThat(result.code()).as("%s: %s", arguments, result).isZero();
    return result.out();
  }

  private Result run(String arguments) throws Exception {
    return finish(start(arguments, "last"), "last");
  }

  private Process start(String arguments, String name) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(UserShell.CMD.running("\"%s\" %s".formatted(launcher, arguments)))
            .directory(directory.toFile())
            .redirectOutput(directory.resolve(name + ".out").toFile())
            .redirectError(directory.resolve(name + ".err").toFile());
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(key -> key.matches("AGENT_SYNC_.*|XDG_.*"));
    // Windows ignores the case of a name, but this map does not.
    environment.keySet().forEach(key -> variables.keySet().removeIf(key::equalsIgnoreCase));
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("LOCALAPPDATA", directory.resolve("local").toString());
    variables.putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    return process;
  }

  private Result finish(Process process, String name) throws Exception {
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("sync-diag has ended").isTrue();
    } finally {
      stop(process);
    }
    return new Result(process.exitValue(), text(name + ".out"), text(name + ".err"));
  }

  private String text(String file) throws IOException {
    return new String(Files.readAllBytes(directory.resolve(file)), UTF_8);
  }

  private static void stop(Process process) {
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
