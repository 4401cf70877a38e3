package io.agentsync.cli.command.agent;

import static io.agentsync.cli.command.agent.ResultFiles.folded;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.agentsync.cli.command.agent.ResultFiles.Content;
import io.agentsync.cli.command.agent.ResultFiles.Found;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.render.agent.GatherReport;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes each result of a gather to a file of its own. A hidden index lists the files with their
 * checksums, so that a later gather can replace or remove outdated results without losing anyone's
 * own work. Only a job's own results are deleted, because running it again restores only those.
 * Backups go to a hidden folder, so that a reader of {@code DIR/*} gets only the latest results.
 */
final class ResultsDirectory {

  static final String HELP =
      "Write each result to DIR/WORKER.txt if it is text, and otherwise to DIR/WORKER.json. Another job's results are replaced, or else moved to DIR/.agent-sync-backups. A file that you have edited stays until its result changes, and is then moved too, like any other file that is in the way.";

  static final String INDEX = ".agent-sync-results";
  private static final String BACKUPS = ".agent-sync-backups";

  /** An index without this line is from a version that has left its backups among the results. */
  private static final String FORMAT = "format 2";

  private static final Pattern BACKUP = Pattern.compile("([^.].*\\.(?:txt|json))\\.bak\\d*");

  private static final int LONGEST_STEM = 180;
  private static final Pattern WINDOWS_DEVICE =
      Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");
  private static final Pattern UNSAFE = Pattern.compile("^[.-]|[/\\\\:%*?\"<>|\\p{Cc}]");
  private static final Pattern INDEX_LINE =
      Pattern.compile("([^./\\\\:\\p{Cc}][^/\\\\:\\p{Cc}]*)\t(.*)\t(.*)\t(.*)");

  private record Saved(String file, String checksum, String job, String gather) {
    String line() {
      return String.join("\t", file, checksum, job, gather);
    }
  }

  /** A file to be written. */
  private record Result(String file, Content content) {

    static Result of(String stem, Object value) {
      Content content = Content.of(value);
      return new Result(stem + (content.isJson() ? ".json" : ".txt"), content);
    }

    String checksum() {
      return content.checksum();
    }
  }

  private final Invocation call;
  private final Path given;
  private final Path directory;

  /**
   * Checks the directory, and writes nothing.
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
      ResultFiles.checkDirectory(directory);
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Creates the directory if necessary.
   *
   * @throws CommandException if no file can be written there
   */
  void create() {
    try {
      ResultFiles.createDirectory(directory);
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  Path path() {
    return directory;
  }

  /** Returns the names that the index of a directory lists. */
  static List<String> listedIn(Path directory) throws IOException {
    return entries(ResultFiles.readIndex(directory.resolve(INDEX))).stream()
        .map(Saved::file)
        .toList();
  }

  boolean exists() {
    return Files.isDirectory(directory);
  }

  private CommandException unusable(IOException cause) {
    return CommandException.usage(
        "cannot use --results-dir %s: %s; name a directory that you can write to"
            .formatted(given, OutputFile.reason(cause)));
  }

  /**
   * Saves the results, and returns the file of each worker that has one.
   *
   * @throws CommandException if a file cannot be written
   */
  Map<String, String> save(GatherReport report) {
    Map<String, String> names = new TreeMap<>();
    Stream.of(
            report.status().succeeded(),
            report.status().failures().keySet(),
            report.status().point().missing())
        .flatMap(Set::stream)
        .forEach(worker -> names.put(worker, worker));
    Map<String, String> files = save(report, names);
    Map<String, String> ordered = new LinkedHashMap<>();
    report.inOrder(files.keySet()).forEach(worker -> ordered.put(worker, files.get(worker)));
    return ordered;
  }

  /** Like the other form, with the text after which each worker's file is named. */
  Map<String, String> save(GatherReport report, Map<String, String> names) {
    if (names.isEmpty()) {
      // An empty list is often a failed download, and says nothing about the earlier results.
      return Map.of();
    }
    return ResultFiles.locking(directory.resolve(INDEX), () -> saveAll(report, stems(names)));
  }

  private Map<String, String> saveAll(GatherReport report, Map<String, String> stems) {
    Set<String> ownNames = new HashSet<>();
    Map<String, String> files = new TreeMap<>();
    List<Result> results = new ArrayList<>();
    for (Map.Entry<String, String> each : stems.entrySet()) {
      String worker = each.getKey();
      String stem = each.getValue();
      ownNames.addAll(List.of(stem + ".txt", stem + ".json"));
      Object payload = report.outcome().payloads().get(worker);
      if (payload != null) {
        Result result = Result.of(stem, payload);
        results.add(result);
        files.put(worker, given.resolve(result.file()).toString());
      }
    }
    try {
      replace(results, ownNames, call.scope().run().orElse(""), report.outcome().syncId());
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.STORE,
          "cannot replace the earlier files in %s: %s".formatted(given, OutputFile.reason(e)));
    }
    return files;
  }

  /**
   * Writes the results, and removes the outdated ones.
   *
   * @param ownNames every name that a result of this gather could have
   */
  private void replace(List<Result> results, Set<String> ownNames, String job, String gather)
      throws IOException {
    List<String> lines = ResultFiles.readIndex(directory.resolve(INDEX));
    List<Saved> earlier = entries(lines);
    Map<String, List<Saved>> earlierByName =
        earlier.stream().collect(Collectors.groupingBy(it -> folded(it.file())));
    if (Files.exists(directory.resolve(INDEX)) && !lines.contains(FORMAT)) {
      hideBackups(earlierByName.keySet());
    }
    Map<String, String> names = new HashMap<>();
    results.forEach(it -> names.put(folded(it.file()), it.file()));
    Set<Saved> index = new LinkedHashSet<>();
    Set<Saved> meanwhile = new LinkedHashSet<>(earlier);
    Map<Result, List<String>> toWrite = new LinkedHashMap<>();
    List<Path> edited = new ArrayList<>();
    for (Result result : results) {
      List<String> written =
          earlierByName.getOrDefault(folded(result.file()), List.of()).stream()
              .map(Saved::checksum)
              .toList();
      Found found = Found.at(directory.resolve(result.file()), result.content(), written);
      index.add(new Saved(result.file(), found.mark(result.content(), written), job, gather));
      if (found.needsWriting()) {
        toWrite.put(result, written);
        meanwhile.add(new Saved(result.file(), result.checksum(), job, gather));
        meanwhile.add(new Saved(result.file(), ResultFiles.UNFINISHED, job, gather));
      } else if (found == Found.EDITED) {
        edited.add(given.resolve(result.file()));
      }
    }
    // With this index, a retry recognizes every file even if this call stops halfway.
    writeIndex(meanwhile);
    Path real = directory.toRealPath();
    // The target of a link may be on another file system, so its backup stays beside it.
    UnaryOperator<Path> backupStem =
        it -> real.equals(it.getParent()) ? real.resolve(BACKUPS).resolve(it.getFileName()) : it;
    toWrite.forEach((it, written) ->
        ResultFiles.write(
            call, directory.resolve(it.file()), it.content(), written, backupStem, Set.of()));
    ResultFiles.noteEdited(call, edited);
    Set<String> outdated = new TreeSet<>(ownNames);
    int deleted = 0;
    List<Path> backups = new ArrayList<>();
    // If such a file gets its result again, it has to be recognized as an edit of that result.
    List<Saved> editedLeftovers = new ArrayList<>();
    for (Saved old : earlier) {
      if (old.job().equals(job) && !old.gather().equals(gather) && !ownNames.contains(old.file())) {
        index.add(old);
      } else if (!isAmong(old.file(), names)) {
        Path file = directory.resolve(old.file());
        if (!old.job().equals(job) && wasWritten(old, earlierByName)) {
          backups.add(moveAside(file, old.file()));
        } else if (hasChecksum(old.file(), old.checksum()) && Files.deleteIfExists(file)) {
          deleted++;
        } else if (Files.exists(file)) {
          editedLeftovers.add(old);
        }
        outdated.add(old.file());
      }
    }
    writeIndex(Stream.concat(index.stream(), editedLeftovers.stream()).toList());
    noteRemoved(deleted, backups);
    names.values().forEach(outdated::remove);
    index.forEach(kept -> outdated.remove(kept.file()));
    outdated.stream()
        .filter(file -> Files.exists(directory.resolve(file)))
        .forEach(file ->
            call.messages()
                .printError(
                    "warning: %s is not a result of this gather. It was not deleted, because another program wrote it."
                        .formatted(given.resolve(file))));
  }

  /** Returns the backup's path as the user would type it. */
  private Path moveAside(Path file, String name) throws IOException {
    Path backup = ResultFiles.moveAside(file, directory.resolve(BACKUPS).resolve(name));
    return given.resolve(BACKUPS).resolve(backup.getFileName());
  }

  /** No index lists backups, so this takes every one, except beside a file of the user's own. */
  private void hideBackups(Set<String> indexed) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files = all.filter(it -> Files.isRegularFile(it, NOFOLLOW_LINKS)).sorted().toList();
    }
    int moved = 0;
    for (Path file : files) {
      Matcher name = BACKUP.matcher(file.getFileName().toString());
      if (name.matches()
          && (indexed.contains(folded(name.group(1)))
              || Files.notExists(directory.resolve(name.group(1))))) {
        var _ = moveAside(file, name.group(1));
        moved++;
      }
    }
    if (moved > 0) {
      call.messages()
          .printError(
              "moved %s named NAME.bak from %s to %s, where backups are now kept."
                  .formatted(Phrases.count(moved, "file"), given, given.resolve(BACKUPS)));
    }
  }

  /** Returns whether a file is that result, edited or not, rather than a user's own file. */
  private boolean wasWritten(Saved old, Map<String, List<Saved>> byName) {
    return hasChecksum(old.file(), old.checksum())
        || (Files.isRegularFile(directory.resolve(old.file()))
            && byName.getOrDefault(folded(old.file()), List.of()).stream()
                .allMatch(it -> ResultFiles.isChecksum(it.checksum())));
  }

  private void noteRemoved(int deleted, List<Path> backups) {
    if (call.quiet() || call.isInQuietResume()) {
      return;
    }
    if (deleted > 0) {
      call.messages()
          .printError(
              "deleted %s of an earlier run from %s. Results stay stored until a cleanup, so running the earlier command again restores %s."
                  .formatted(Phrases.count(deleted, "file"), given, deleted == 1 ? "it" : "them"));
    }
    if (!backups.isEmpty()) {
      call.messages()
          .printError(
              "moved %s of another job, %s %s."
                  .formatted(
                      Phrases.count(backups.size(), "file"),
                      backups.size() == 1 ? "to" : "for example to",
                      FreeText.displayName(backups.get(0).toString())));
    }
  }

  private void writeIndex(Collection<Saved> entries) {
    ResultFiles.writeIndex(
        call,
        directory.resolve(INDEX),
        Stream.concat(Stream.of(FORMAT), entries.stream().map(Saved::line)).toList());
  }

  /** Returns names that are valid and distinct on every file system, even one that ignores case. */
  static Map<String, String> stems(Map<String, String> textByWorker) {
    Map<String, Long> spellings =
        textByWorker.values().stream()
            .distinct()
            .collect(Collectors.groupingBy(ResultFiles::folded, Collectors.counting()));
    Map<String, Integer> uses = new HashMap<>();
    Map<String, String> stems = new LinkedHashMap<>();
    textByWorker.forEach((worker, text) -> {
      String stem = stem(text, spellings.getOrDefault(folded(text), 1L) > 1);
      int use = uses.merge(stem, 1, Integer::sum);
      stems.put(worker, use == 1 ? stem : stem + "%-" + use);
    });
    return stems;
  }

  private static String stem(String text, boolean ambiguous) {
    String stem =
        UNSAFE.matcher(text).replaceAll(it -> "%%%02X".formatted((int) it.group().charAt(0)));
    if (WINDOWS_DEVICE.matcher(stem).matches()) {
      stem = "%%%02X".formatted((int) stem.charAt(0)) + stem.substring(1);
    }
    CharBuffer rest = CharBuffer.wrap(stem);
    StandardCharsets.UTF_8.newEncoder().encode(rest, ByteBuffer.allocate(LONGEST_STEM), true);
    return rest.hasRemaining() || ambiguous
        ? stem.substring(0, rest.position())
            + "~"
            + ResultFiles.checksum(text.getBytes(StandardCharsets.UTF_8))
        : stem;
  }

  private boolean isAmong(String name, Map<String, String> byFoldedName) throws IOException {
    Path file = directory.resolve(name);
    String other = byFoldedName.get(folded(name));
    return other != null && Files.exists(file) && Files.isSameFile(file, directory.resolve(other));
  }

  private static List<Saved> entries(List<String> lines) {
    return lines.stream()
        .map(INDEX_LINE::matcher)
        .filter(Matcher::matches)
        .map(it -> new Saved(it.group(1), it.group(2), it.group(3), it.group(4)))
        .toList();
  }

  private boolean hasChecksum(String name, String checksum) {
    return ResultFiles.hasChecksum(directory.resolve(name), checksum);
  }
}
