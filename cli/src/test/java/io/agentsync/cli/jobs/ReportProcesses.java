package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * Runs the examples {@code ResearchReport} and {@code research-report.sh} in a directory of their
 * own, by which it recognizes every process that they start. Closing kills any that are left.
 */
final class ReportProcesses implements AutoCloseable {

  enum Language {
    JAVA,
    SHELL,
    /** The shell, with {@code exec} and {@code gather} in place of {@code fanout}. */
    GATHER,
    /** The same, started with {@code resume -- COMMAND}. */
    WRAPPED;

    boolean usesGather() {
      return this == GATHER || this == WRAPPED;
    }

    String command() {
      return "report-in-" + name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Path EXAMPLES = Page.ROOT.resolve("examples").toAbsolutePath();
  private static final String MAIN = "io.agentsync.examples.ResearchReport";

  /**
   * Far longer than anything takes, and far shorter than any timeout that is not meant to expire.
   */
  private static final Duration MAX_WAIT = Duration.ofMinutes(3);

  private final Path directory;
  private final Map<String, String> environment = new HashMap<>();
  private final List<Run> runs = new ArrayList<>();

  ReportProcesses(Path bin, Path directory, String store) throws IOException {
    this.directory = directory.toRealPath();
    environment.put("PATH", bin + File.pathSeparator + System.getenv("PATH"));
    environment.put("AGENT_SYNC_STORE", store);
    environment.put("TMPDIR", directory.toString());
  }

  /** Puts the programs and the tool into a directory. The examples are built after this module. */
  static void install(Path bin) throws IOException {
    String source = EXAMPLES + "/src/main/java/" + MAIN.replace('.', '/') + ".java";
    String[] javac = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", bin.toString(), source
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac)).isZero();
    script(bin.resolve(Language.JAVA.command()), Tool.java(MAIN, bin));
    script(bin.resolve(Language.SHELL.command()), List.of(EXAMPLES + "/research-report.sh"));
    script(
        bin.resolve(Language.GATHER.command()),
        List.of(Page.ROOT + "/cli/src/test/resources/report-with-gather.sh"));
    script(
        bin.resolve(Language.WRAPPED.command()),
        List.of(
            "sh",
            "-c",
            "exec sync-diag resume --job \"$1\" -- \"$0\" \"$@\"",
            Language.GATHER.command()));
    script(bin.resolve("sync-diag"), Tool.java(Main.class.getName()));
  }

  private static void script(Path file, List<String> command) throws IOException {
    String words = command.stream().collect(Collectors.joining("' '", "'", "'"));
    Checkout.makeExecutable(Files.writeString(file, "#!/bin/sh\nexec " + words + " \"$@\"\n"));
  }

  /** One start of a program, which leads its own process group. */
  record Run(Process process, Path out, Path err) {

    void signalGroup(String signal) throws IOException, InterruptedException {
      PastedCommand.shell("kill -s %s -- -%d".formatted(signal, process.pid()));
    }

    void awaitWhileRunning(String what, Callable<Boolean> condition) throws Exception {
      await(what, () -> !process.isAlive() || condition.call());
      assertThat(process.isAlive()).as("the program runs until %s", what).isTrue();
    }

    Ran ended() throws Exception {
      await("the program ends", () -> !process.isAlive());
      return new Ran(process.exitValue(), Files.readString(out), Files.readString(err));
    }
  }

  void setTimeout(String variable, Duration timeout) {
    environment.put(variable, "" + timeout.toSeconds());
  }

  Run start(Language language, String job, String question) throws IOException {
    Path out = directory.resolve("out" + runs.size());
    Path err = directory.resolve("err" + runs.size());
    // A build in the background would pass on that it ignores SIGINT.
    ProcessBuilder builder =
        new ProcessBuilder("env", "--default-signal", "setsid", language.command(), job, question)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().putAll(environment);
    Run run = new Run(builder.start(), out, err);
    runs.add(run);
    return run;
  }

  void awaitNoneLeft() throws Exception {
    await("no process is left", () -> running().isEmpty());
  }

  /** Returns what each run has printed, and which processes are running. */
  String transcript() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Run run : runs) {
      text.append("--- A run:\n").append(Files.readString(run.err()));
      text.append(Files.readString(run.out()));
    }
    running().forEach(it -> text.append("--- Running: ").append(it.info().command()).append('\n'));
    return text.toString();
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    long start = System.nanoTime();
    while (!condition.call()) {
      assertThat(Duration.ofNanos(System.nanoTime() - start)).as(what).isLessThan(MAX_WAIT);
      Thread.sleep(200);
    }
  }

  private List<ProcessHandle> running() {
    return ProcessHandle.allProcesses().filter(this::worksHere).toList();
  }

  private boolean worksHere(ProcessHandle process) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + process.pid(), "cwd")).equals(directory);
    } catch (IOException endedOrOfAnotherUser) {
      return false;
    }
  }

  @Override
  public void close() {
    for (List<ProcessHandle> left = running(); !left.isEmpty(); left = running()) {
      left.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
