package io.agentsync.cli.command.agent;

import io.agentsync.cli.command.agent.OutfilePaths.Target;
import io.agentsync.cli.command.agent.OutfilePaths.Unusable;
import io.agentsync.cli.command.agent.ResultFiles.Content;
import io.agentsync.cli.command.agent.ResultFiles.Found;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.render.agent.FanoutReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writes each result of a batch to the path that {@code --outfile} gives it. A hidden index in the
 * template's directory has the checksums of the files that were written, by any batch, so that no
 * other file is lost.
 */
final class OutfileTemplate implements BatchFiles {

  private final Invocation call;
  private final String template;
  private final OutfilePaths paths;
  private final List<String> inputs;

  /**
   * Checks the paths, and writes nothing.
   *
   * @throws CommandException if a result cannot go to its path
   */
  OutfileTemplate(Invocation call, String template, String placeholder, List<FanoutInput> inputs) {
    TypedArguments.refuseLost(List.of(template));
    this.call = call;
    this.template = template;
    this.paths = new OutfilePaths(call.directory(), template, placeholder);
    this.inputs = inputs.stream().map(FanoutInput::text).toList();
    try {
      paths.of(this.inputs);
    } catch (Unusable e) {
      throw CommandException.usage(e.getMessage() + ". No command was run.");
    }
  }

  @Override
  public void create() {
    try {
      ResultFiles.createDirectory(paths.directory());
    } catch (IOException e) {
      throw CommandException.usage(
          "cannot use --outfile %s: %s; name a directory that you can write to"
              .formatted(template, OutputFile.reason(e)));
    }
  }

  @Override
  public Path path() {
    return paths.givenDirectory();
  }

  /** Returns the paths that the index of a directory lists, relative to that directory. */
  static List<String> listedIn(Path directory) throws IOException {
    return readIndex(directory.resolve(OutfilePaths.INDEX)).keySet().stream()
        .map(it -> URLDecoder.decode(it, StandardCharsets.UTF_8))
        .toList();
  }

  @Override
  public List<String> save(FanoutReport report) {
    try {
      // Links and files may have changed while the commands were running.
      List<Target> targets = paths.of(inputs);
      Map<Target, Content> results = new LinkedHashMap<>();
      List<String> shown = new ArrayList<>();
      for (int at = 0; at < report.inputs().size(); at++) {
        Object result = report.gather().outcome().payloads().get(report.inputs().get(at).worker());
        if (result != null) {
          results.put(targets.get(at), Content.of(result));
          shown.add(targets.get(at).shown().toString());
        }
      }
      Set<Path> reserved = targets.stream().map(Target::real).collect(Collectors.toSet());
      Path directory = Files.createDirectories(paths.directory());
      return ResultFiles.locking(
          directory.resolve(OutfilePaths.INDEX),
          () -> {
            try {
              replace(directory, results, reserved);
              return shown;
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (Unusable | CommandException e) {
      throw notSaved(String.valueOf(e.getMessage()));
    } catch (UncheckedIOException e) {
      throw notSaved(Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw notSaved(e);
    }
  }

  private CommandException notSaved(IOException cause) {
    return notSaved("cannot write to %s: %s".formatted(template, OutputFile.reason(cause)));
  }

  private static CommandException notSaved(String problem) {
    return new CommandException(
        ExitCode.STORE,
        problem + ". The results are stored, so the next run does not repeat them.");
  }

  private void replace(Path directory, Map<Target, Content> results, Set<Path> reserved)
      throws IOException {
    Path indexFile = directory.resolve(OutfilePaths.INDEX);
    Map<String, Set<String>> before = readIndex(indexFile);
    Map<String, Set<String>> meanwhile = new TreeMap<>(before);
    Map<String, Set<String>> afterwards = new TreeMap<>(before);
    Map<Target, Set<String>> toWrite = new LinkedHashMap<>();
    List<Path> edited = new ArrayList<>();
    results.forEach((target, content) -> {
      String key = key(directory, target.real());
      Set<String> written = new TreeSet<>(before.getOrDefault(key, Set.of()));
      Found found = Found.at(target.real(), content, written);
      afterwards.put(key, Set.of(found.mark(content, written)));
      if (found.needsWriting()) {
        toWrite.put(target, written);
        written.addAll(List.of(content.checksum(), ResultFiles.UNFINISHED));
        meanwhile.put(key, written);
      } else if (found == Found.EDITED) {
        edited.add(target.shown());
      }
    });
    if (!toWrite.isEmpty()) {
      // With this index, a retry recognizes every file even if this call stops halfway.
      writeIndex(indexFile, meanwhile);
    }
    for (Map.Entry<Target, Set<String>> each : toWrite.entrySet()) {
      Path file = each.getKey().real();
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Content content = Objects.requireNonNull(results.get(each.getKey()));
      ResultFiles.write(call, file, content, each.getValue(), real -> real, reserved);
    }
    if (!afterwards.equals(meanwhile)) {
      writeIndex(indexFile, afterwards);
    }
    ResultFiles.noteEdited(call, edited);
  }

  /** The encoding keeps tabs and line breaks out of the index. */
  private static String key(Path directory, Path file) {
    return URLEncoder.encode(directory.relativize(file).toString(), StandardCharsets.UTF_8);
  }

  private static Map<String, Set<String>> readIndex(Path file) throws IOException {
    Map<String, Set<String>> index = new TreeMap<>();
    for (String line : ResultFiles.readIndex(file)) {
      List<String> fields = List.of(line.split("\t", -1));
      index.put(fields.get(0), new TreeSet<>(fields.subList(1, fields.size())));
    }
    return index;
  }

  private void writeIndex(Path file, Map<String, Set<String>> index) {
    List<String> lines = new ArrayList<>();
    index.forEach((key, checksums) -> lines.add(key + "\t" + String.join("\t", checksums)));
    ResultFiles.writeIndex(call, file, lines);
  }
}
