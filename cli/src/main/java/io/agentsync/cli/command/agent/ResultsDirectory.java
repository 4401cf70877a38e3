package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.render.GatherReport;
import io.agentsync.cli.text.JsonText;
import io.agentsync.model.text.Payloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Writes each result of a gather to a file of its own. A hidden index lists the files with their
 * checksums, so that a later gather can delete outdated results without deleting anyone's own work.
 */
final class ResultsDirectory {

  static final String HELP =
      "Write each result to DIR/WORKER.txt if it is text, and otherwise to DIR/WORKER.json. Results that an earlier job saved there are deleted.";

  private static final String INDEX = ".agent-sync-results";
  private static final int LONGEST_STEM = 180;
  private static final Pattern WINDOWS_DEVICE =
      Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");
  private static final Pattern INDEX_LINE =
      Pattern.compile("([\\w%][\\w%.@+~-]*)\t(.*)\t(.*)\t(.*)");

  private record Saved(String file, String checksum, String job, String gather) {
    String line() {
      return String.join("\t", file, checksum, job, gather) + "\n";
    }
  }

  private final Invocation call;
  private final Path given;
  private final Path directory;

  /**
   * Creates the directory if necessary.
   *
   * @throws CommandException if no file can be written there
   */
  ResultsDirectory(Invocation call, Path given) {
    this.call = call;
    this.given = given;
    this.directory = call.directory().resolve(given).toAbsolutePath();
    if (given.toString().isEmpty()) {
      throw CommandException.usage("--results-dir is empty; name a directory, such as results");
    }
    try {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
      }
      Files.delete(Files.createTempFile(directory, INDEX, ""));
    } catch (IOException e) {
      throw CommandException.usage(
          "cannot use --results-dir %s: %s; name a directory that you can write to"
              .formatted(
                  given, Files.isRegularFile(directory) ? "it is a file" : OutputFile.reason(e)));
    }
  }

  /**
   * Saves the results, and returns the file of each worker that has one.
   *
   * @throws CommandException if a file cannot be written
   */
  Map<String, String> save(GatherReport report) {
    String job = call.scope().run().orElse("");
    String gather = report.outcome().syncId();
    Set<String> workers = new HashSet<>(report.status().succeeded());
    workers.addAll(report.status().failures().keySet());
    workers.addAll(report.status().point().missing());
    Set<String> ownNames = new HashSet<>();
    Map<String, String> files = new TreeMap<>();
    Map<String, Saved> index = new TreeMap<>();
    for (String worker : workers) {
      String stem = stem(worker, workers);
      ownNames.addAll(List.of(stem + ".txt", stem + ".json"));
      Object result = report.outcome().payloads().get(worker);
      if (result != null) {
        Saved saved = write(stem, Payloads.parse(result), job, gather);
        index.put(saved.file(), saved);
        files.put(worker, given.resolve(saved.file()).toString());
      }
    }
    Set<String> outdated = new TreeSet<>(ownNames);
    try {
      for (Saved old : readIndex()) {
        if (old.job().equals(job)
            && !old.gather().equals(gather)
            && !ownNames.contains(old.file())) {
          index.put(old.file(), old);
        } else if (!isAmong(old.file(), index.keySet())) {
          deleteIfUnchanged(old);
          outdated.add(old.file());
        }
      }
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.STORE,
          "cannot delete the earlier results in %s: %s".formatted(given, OutputFile.reason(e)));
    }
    OutputFile.replace(
        directory.resolve(INDEX),
        index.values().stream().map(it -> it.line().getBytes(StandardCharsets.UTF_8)).toList());
    outdated.removeAll(index.keySet());
    outdated.stream()
        .filter(file -> Files.exists(directory.resolve(file)))
        .forEach(
            file ->
                call.printError(
                    "warning: %s is not a result of this gather. It was not deleted, because another program wrote it."
                        .formatted(given.resolve(file))));
    return files;
  }

  private Saved write(String stem, Object result, String job, String gather) {
    // Only JSON can hold half of a surrogate pair.
    boolean text = result instanceof String it && StandardCharsets.UTF_8.newEncoder().canEncode(it);
    byte[] content =
        (text ? result.toString() : JsonText.write(result) + "\n").getBytes(StandardCharsets.UTF_8);
    String file = stem + (text ? ".txt" : ".json");
    OutputFile.replace(directory.resolve(file), List.of(content));
    return new Saved(file, checksum(content), job, gather);
  }

  /** Returns a name that is valid and distinct on every file system, even one that ignores case. */
  static String stem(String worker, Set<String> team) {
    String stem = worker.replace("/", "%2F").replace(":", "%3A");
    if (WINDOWS_DEVICE.matcher(stem).matches()) {
      stem = "%%%02X".formatted((int) stem.charAt(0)) + stem.substring(1);
    }
    if (stem.length() > LONGEST_STEM
        || team.stream().filter(worker::equalsIgnoreCase).count() > 1) {
      return stem.substring(0, Math.min(stem.length(), LONGEST_STEM))
          + "~"
          + checksum(worker.getBytes(StandardCharsets.UTF_8));
    }
    return stem;
  }

  private boolean isAmong(String name, Set<String> names) throws IOException {
    Path file = directory.resolve(name);
    for (String other : names) {
      if (other.equalsIgnoreCase(name)
          && Files.exists(file)
          && Files.isSameFile(file, directory.resolve(other))) {
        return true;
      }
    }
    return false;
  }

  private List<Saved> readIndex() throws IOException {
    try {
      return Files.readAllLines(directory.resolve(INDEX), StandardCharsets.ISO_8859_1).stream()
          .map(INDEX_LINE::matcher)
          .filter(Matcher::matches)
          .map(it -> new Saved(it.group(1), it.group(2), it.group(3), it.group(4)))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private void deleteIfUnchanged(Saved old) throws IOException {
    Path file = directory.resolve(old.file());
    if (Files.isRegularFile(file) && checksum(Files.readAllBytes(file)).equals(old.checksum())) {
      Files.deleteIfExists(file);
    }
  }

  private static String checksum(byte[] bytes) {
    CRC32 sum = new CRC32();
    sum.update(bytes);
    return "%08x".formatted(sum.getValue());
  }
}
