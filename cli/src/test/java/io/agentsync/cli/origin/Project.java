package io.agentsync.cli.origin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.text.Programs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A user's directory with the job j, whose stages run in this JVM. Its scripts note their calls in
 * a file that no command line names.
 */
final class Project {

  /** The subcommands that store the result of a command. */
  enum Kind {
    STEP,
    FANOUT,
    EXEC
  }

  /** What a call of the tool has done, with the first argument of each script that it has run. */
  record Call(int code, String out, String err, List<String> calls) {

    /** Returns the exit code and the calls, as in {@code 0 a b}. */
    String cost() {
      return (code + " " + String.join(" ", calls)).strip();
    }
  }

  private static final int TICK_MILLIS = 30;

  final Path directory;
  final Map<String, String> environment = new HashMap<>();

  Project(Path directory) throws IOException {
    this.directory = directory.toRealPath();
    QuickStore.create(store());
    environment.put("AGENT_SYNC_STORE", store().toString());
    environment.put("AGENT_SYNC_JOB", "j");
  }

  Path store() {
    return directory.resolve("store");
  }

  /** Writes a file, and returns its path. */
  String write(String name, String text) {
    try {
      Path file = directory.resolve(name);
      Files.createDirectories(file.getParent());
      return Files.writeString(file, text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the script ask.sh, and returns its path. */
  String script(String code) {
    return write("ask.sh", counting(code));
  }

  /** Returns shell code that notes its call first. */
  String counting(String code) {
    return "#!/bin/sh\necho \"$1\" >>'%s'\n%s\n".formatted(directory.resolve("calls"), code);
  }

  Tool tool() {
    return Tool.in(Map.copyOf(environment)).inDirectory(directory);
  }

  /** Runs the tool with some lines as its standard input. */
  Call run(Tool tool, List<String> lines, List<String> arguments) {
    write("calls", "");
    Ran ran =
        tool.reading(
            new ByteArrayInputStream(String.join("\n", lines).getBytes(UTF_8)),
            arguments.toArray(String[]::new));
    try {
      List<String> calls = Files.readAllLines(directory.resolve("calls"));
      return new Call(ran.code(), ran.out(), ran.err(), calls.stream().sorted().toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the batch s. */
  Call fanout(List<String> inputs, List<String> command, String... options) {
    return run(tool(), inputs, line(List.of("fanout", "s"), options, command));
  }

  /** Runs a step, which may be tried again if it has failed. */
  Call step(String id, List<String> command, String... options) {
    Call call = run(tool(), List.of(), line(List.of("step", id), options, command));
    if (call.code() == 1) {
      tool().run("resume");
    }
    return call;
  }

  /** Returns a command that notes its call, and then runs some code with arguments. */
  List<String> shell(String code, String... arguments) {
    List<String> words =
        new ArrayList<>(List.of("sh", write("run" + code.hashCode(), counting(code))));
    words.addAll(List.of(arguments));
    return words;
  }

  String path(String name) {
    return directory.resolve(name).toString();
  }

  /** Writes a file as a user does, who is not as quick as one tick of the clock. */
  String edit(String name, String text) throws InterruptedException {
    Thread.sleep(TICK_MILLIS);
    String path = write(name, text);
    Thread.sleep(TICK_MILLIS);
    return path;
  }

  /** Makes the following calls those of a new run of {@code resume}. */
  void beginRun() {
    environment.remove(Programs.VARIABLE);
    Programs.export(environment, "j", Instant.now());
  }

  /** Runs a command once as the stage s. A batch gets the input a, as its last argument. */
  Call stage(Kind kind, List<String> command, String... options) {
    return stage(tool(), kind, command, options);
  }

  Call stage(Tool tool, Kind kind, List<String> command, String... options) {
    return switch (kind) {
      case STEP -> run(tool, List.of(), line(List.of("step", "s"), options, command));
      case FANOUT -> run(tool, List.of("a"), line(List.of("fanout", "s"), options, command));
      case EXEC -> run(tool, List.of(), line(worker("w"), options, command));
    };
  }

  /** Runs a worker of the gather s. */
  Call exec(String worker, List<String> command, String... options) {
    return run(tool(), List.of(), line(worker(worker), options, command));
  }

  /** Leads the gather s, and prints JSON. */
  Ran gather(String workers) {
    return tool().run("gather", "s", "--agent=lead", "--from", workers, "--timeout=2m", "--json");
  }

  /** Returns whether the health check finds nothing wrong with the job. */
  boolean isHealthy() {
    return tool().run("stats", "--check").code() == 0;
  }

  private static List<String> worker(String name) {
    return List.of("exec", name, "--deliver-to=s", "--stdout", "-q");
  }

  private static List<String> line(List<String> start, String[] options, List<String> command) {
    List<String> words = new ArrayList<>(start);
    words.addAll(List.of(options));
    words.add("--");
    words.addAll(command);
    return words;
  }
}
