package io.agentsync.cli.testing;

import io.agentsync.cli.Main;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.ProgressLine;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the tool in this process, with the environment, terminal and clock of the test. */
public record Tool(
    Map<String, String> environment,
    Path directory,
    boolean terminal,
    Charset charset,
    Optional<TimeSource> time) {

  /** A directory in no repository. */
  private static final Path ROOT = Path.of("/");

  /** The result of a call. */
  public record Ran(int code, String out, String err) {
    public JsonNode json() {
      return JsonMapper.shared().readTree(out);
    }

    public List<String> lines() {
      return out.lines().toList();
    }

    public String lastLine() {
      return lines().get(lines().size() - 1);
    }
  }

  /** Returns the tool in a pipe, on one store. */
  public static Tool on(Path store) {
    return in(Map.of("AGENT_SYNC_STORE", store.toString()));
  }

  public static Tool in(Map<String, String> environment) {
    return new Tool(environment, ROOT, false, StandardCharsets.UTF_8, Optional.empty());
  }

  public Tool inDirectory(Path other) {
    return new Tool(environment, other, terminal, charset, time);
  }

  public Tool onTerminal() {
    return new Tool(environment, directory, true, charset, time);
  }

  public Tool writing(Charset other) {
    return new Tool(environment, directory, terminal, other, time);
  }

  public Tool at(Instant now) {
    return by(() -> new Moment(now, Optional.empty(), 0));
  }

  public Tool by(TimeSource clock) {
    return new Tool(environment, directory, terminal, charset, Optional.of(clock));
  }

  public Ran run(String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    return run(InputStream.nullInputStream(), out, args, out);
  }

  public Ran runInto(OutputStream out, String... args) {
    return run(InputStream.nullInputStream(), out, args, new ByteArrayOutputStream());
  }

  /** Runs the tool, and answers its question. */
  public Ran answering(String answer, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    InputStream in = new ByteArrayInputStream((answer + "\n").getBytes(charset));
    return run(in, out, args, out);
  }

  /** Runs the tool with this standard input. */
  public Ran reading(InputStream in, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    return run(in, out, args, out);
  }

  /** Runs the server of coding agents, until it has answered this message. */
  public Ran serve(String message) {
    CompletableFuture<Integer> endOfInput = new CompletableFuture<>();
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public void flush() {
            if (size() > 0) {
              endOfInput.complete(-1);
            }
          }
        };
    // The server cancels its calls soon after the end of its input.
    InputStream untilAnswered =
        new InputStream() {
          @Override
          public int read() {
            return endOfInput.orTimeout(1, TimeUnit.MINUTES).join();
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            return read();
          }
        };
    InputStream in =
        new SequenceInputStream(
            new ByteArrayInputStream((message + "\n").getBytes(StandardCharsets.UTF_8)),
            untilAnswered);
    return run(in, out, new String[] {"mcp"}, out);
  }

  private Ran run(InputStream in, OutputStream out, String[] args, ByteArrayOutputStream kept) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        new Console(
            in,
            out,
            err,
            terminal,
            terminal,
            charset,
            environment,
            directory,
            time,
            new ProgressLine(err, _ -> {}));
    int code = Main.run(console, args);
    // Formats for programs are always UTF-8. Tests with an ASCII terminal only print ASCII.
    return new Ran(
        code, kept.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /** Returns the command that runs the tool in a process of its own. */
  public static List<String> command(Path store, String... args) {
    List<String> command = java(Main.class.getName());
    command.addAll(List.of("--store", store.toString()));
    command.addAll(List.of(args));
    return command;
  }

  /** Returns the command that runs a class with the libraries of the tool, and further classes. */
  public static List<String> java(String mainClass, Path... classes) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                TestHome.JAVA_OPTION,
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=2",
                "-XX:+UseSerialGC"));
    List<String> classPath = new ArrayList<>(List.of(System.getProperty("java.class.path")));
    Stream.of(classes).map(Path::toString).forEach(classPath::add);
    if (!archiveOptions().isEmpty()) {
      command.addAll(archiveOptions());
      classPath.add(0, archivedJar().toString());
    }
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), mainClass));
    return command;
  }

  /**
   * Returns Java's options for the class archive of the tests; none if the build has not made one.
   */
  static List<String> archiveOptions() {
    String archive = System.getProperty("agentsync.tool.archive");
    return archive == null || !Files.exists(Path.of(archive))
        ? List.of()
        : List.of(
            "-XX:SharedArchiveFile=" + archive,
            "-Xlog:cds=off,cds+dynamic=off",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");
  }

  /** Returns the runnable jar that the archive belongs to. */
  static Path archivedJar() {
    return Path.of(System.getProperty("agentsync.tool.jar"));
  }

  public static String[] plus(String[] args, String... more) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }
}
