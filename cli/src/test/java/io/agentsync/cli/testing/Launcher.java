package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the packaged tool through {@code scripts/sync-diag}, and so with the heaps that users get.
 *
 * @param directory the working directory
 */
public record Launcher(Path directory, String store, String javaOptions) {

  public Launcher(Path directory, String store) {
    this(directory, store, "");
  }

  public Launcher withHeap(String size) {
    return new Launcher(directory, store, "-Xmx" + size);
  }

  /** Runs the words of a command line, followed by arguments that may contain spaces. */
  public Tool.Ran run(String words, String... more) throws IOException, InterruptedException {
    Path out = directory.resolve("stdout");
    Path err = directory.resolve("stderr");
    Process tool =
        new ProcessBuilder(command(Tool.plus(words.split(" ", -1), more)))
            .directory(directory.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      return new Tool.Ran(tool.waitFor(), Files.readString(out), Files.readString(err));
    } finally {
      tool.destroyForcibly();
    }
  }

  /** Runs a command that has to succeed, and returns its output. */
  public String succeed(String words, String... more) throws IOException, InterruptedException {
    Tool.Ran ran = run(words, more);
    assertThat(ran.code()).as("%s: %s", words, ran.err()).isZero();
    return ran.out();
  }

  public JsonNode json(String words, String... more) throws IOException, InterruptedException {
    return JsonMapper.shared().readTree(succeed(words, Tool.plus(more, "--json")));
  }

  /** Runs a worker of the gather {@code g} under {@code exec}. */
  public Tool.Ran work(String worker, String result) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("in.json"), result);
    return run(
        "exec %s --deliver-to g --payload @out.json -- cp in.json out.json".formatted(worker));
  }

  public McpProcess mcp() throws IOException {
    return new McpProcess(command("mcp"));
  }

  private List<String> command(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "SYNC_DIAG_JAVA_OPTS=" + javaOptions,
                "AGENT_SYNC_STORE=" + store,
                Page.ROOT.resolve("scripts/sync-diag").toAbsolutePath().toString()));
    command.addAll(List.of(arguments));
    return command;
  }
}
