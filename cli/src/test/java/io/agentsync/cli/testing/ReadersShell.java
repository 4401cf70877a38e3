package io.agentsync.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The shell of someone who is following the manual. It starts in a home directory of its own that
 * holds both a built clone and an installed {@code sync-diag}.
 */
public final class ReadersShell implements AutoCloseable {

  private final Path home;
  private final Path output;
  private final Process bash;
  private final Writer commands;
  private final BufferedReader prompts;
  private Path workingDirectory;

  public ReadersShell(Path directory) throws IOException {
    home = Files.createDirectory(directory.toRealPath().resolve("home"));
    output = directory.resolve("output");
    workingDirectory = home;
    String javaOptions = Checkout.in(home).putFastJarInPlace();
    Files.copy(
        Page.ROOT.resolve("examples/table.py"),
        Files.createDirectories(home.resolve("examples")).resolve("table.py"));
    Path lib = Files.createDirectories(home.resolve(".local/lib/sync-diag/lib"));
    Checkout.putJar(lib.resolve("sync-diag.jar"));

    ProcessBuilder builder = new ProcessBuilder("bash").directory(home.toFile());
    Path javaHome = Path.of(System.getProperty("java.home"));
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.putAll(TestHome.variables(home));
    environment.put("JAVA_HOME", javaHome.toString());
    environment.put("SYNC_DIAG_JAVA_OPTS", javaOptions);
    environment.put("LANG", "C.UTF-8");
    environment.put(
        "PATH",
        "%s:%s:%s"
            .formatted(home.resolve("scripts"), javaHome.resolve("bin"), System.getenv("PATH")));
    bash = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    commands = bash.outputWriter(UTF_8);
    prompts = bash.inputReader(UTF_8);
    // Ending the shell unblocks a command that hangs.
    CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES).execute(this::close);
  }

  public void save(String name, String text) throws IOException {
    Files.writeString(workingDirectory.resolve(name), text);
  }

  /** Runs a command, and returns its output with the home directory written as the manual does. */
  public String run(String command) throws IOException {
    Files.deleteIfExists(output);
    commands.write("{ %s\n} >'%s' 2>&1 </dev/null; pwd\n".formatted(command, output));
    commands.flush();
    String prompt = prompts.readLine();
    if (prompt == null) {
      throw new IOException("The shell ended while it was running: " + command);
    }
    workingDirectory = Path.of(prompt);
    return Files.readString(output)
        .replace(home.toString(), "/home/you")
        // Bash reports a killed background job during whichever command comes next.
        .replaceAll("(?m)^bash: line \\d+: +\\d+ Killed .*\\R", "");
  }

  @Override
  public void close() {
    if (bash.isAlive()) {
      bash.descendants().forEach(ProcessHandle::destroyForcibly);
      bash.destroyForcibly();
    }
  }
}
