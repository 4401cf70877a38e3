package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.model.text.FreeText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Finds the path that {@code --outfile} gives each input, and checks it. It only reads. */
final class OutfilePaths {

  /** The beginning of the names of the index and its lock. */
  static final String INDEX = ".agent-sync-outfiles";

  private static final int LONGEST_NAME = 255;
  private static final int MOST_LINKS = 40;

  /** Says why the template cannot be used for these inputs, and what to do. */
  static final class Unusable extends Exception {
    private static final long serialVersionUID = 1;

    Unusable(String message) {
      super(message);
    }
  }

  /** A result's path as it is printed, and with all links followed. */
  record Target(Path shown, Path real) {}

  private final Path workingDirectory;
  private final String placeholder;

  /** The template's directory, which is the last one before the first placeholder. */
  private final Path base;

  private final String belowBase;

  OutfilePaths(Path workingDirectory, String template, String placeholder) {
    int end = template.lastIndexOf('/', template.indexOf(placeholder) - 1) + 1;
    this.workingDirectory = workingDirectory.toAbsolutePath();
    this.placeholder = placeholder;
    this.base = Path.of(template.substring(0, end));
    this.belowBase = template.substring(end);
  }

  /** Returns the template's directory, with all links followed. */
  Path directory() throws IOException {
    return real(givenDirectory(), 0);
  }

  Path givenDirectory() {
    return workingDirectory.resolve(base);
  }

  /** Returns the target of each input, as the file system is now. */
  List<Target> of(List<String> inputs) throws Unusable {
    Path directory;
    boolean ignoresCase;
    try {
      directory = directory();
      ResultFiles.checkDirectory(directory);
      ignoresCase = ignoresCase(ResultFiles.nearestExisting(directory));
    } catch (IOException e) {
      throw new Unusable(
          "cannot use the directory %s of --outfile: %s; name a directory that you can write to"
              .formatted(shownBase(), OutputFile.reason(e)));
    }
    Map<Object, String> inputFiles = filesNamedBy(inputs);
    Map<String, String> owners = new HashMap<>();
    List<Target> targets = new ArrayList<>();
    for (String input : inputs) {
      Target target = target(input, directory, inputFiles);
      String other = owners.put(key(target.real(), ignoresCase), input);
      if (other != null) {
        throw new Unusable(
            "the inputs %s and %s would both be written to %s; remove one of them, or use --results-dir"
                .formatted(quoted(other), quoted(input), quoted(target.shown())));
      }
      targets.add(target);
    }
    for (int at = 0; at < targets.size(); at++) {
      for (Path up = targets.get(at).real().getParent(); up != null; up = up.getParent()) {
        String other = owners.get(key(up, ignoresCase));
        if (other != null) {
          throw new Unusable(
              "the result of %s would be a file where %s needs a directory; add an extension to --outfile, or use --results-dir"
                  .formatted(quoted(other), quoted(inputs.get(at))));
        }
      }
    }
    return targets;
  }

  private Target target(String input, Path directory, Map<Object, String> inputFiles)
      throws Unusable {
    String name = Path.of(input).normalize().toString().replaceFirst("^/", "");
    Path below = Path.of(belowBase.replace(placeholder, name.isEmpty() ? "." : name)).normalize();
    Path shown = base.resolve(below);
    if (below.startsWith("..")) {
      throw new Unusable(
          "the input %s leads out of %s, the directory of --outfile; give it as an absolute path, or use --results-dir"
              .formatted(quoted(input), shownBase()));
    }
    try {
      checkNames(below);
      Path real = real(directory.resolve(below), 0);
      String replaced = inputFiles.get(identity(real));
      if (replaced != null) {
        throw new Unusable(
            "the result of %s would replace the input %s at %s; give --outfile a directory that holds no inputs, and no links to them"
                .formatted(quoted(input), quoted(replaced), quoted(shown)));
      }
      if (!real.startsWith(directory)) {
        throw new Unusable(
            "a link leads the result of %s out of %s, to %s; remove the link, or give --outfile another directory"
                .formatted(quoted(input), shownBase(), quoted(real)));
      }
      if (real.equals(directory) || (Files.exists(real) && !Files.isRegularFile(real))) {
        throw new FileSystemException(null, null, "it is a directory or a special file");
      }
      checkParent(real);
      return new Target(shown, real);
    } catch (IOException e) {
      throw new Unusable(
          "the result of %s cannot be written to %s: %s; change --outfile, or use --results-dir"
              .formatted(quoted(input), quoted(shown), OutputFile.reason(e)));
    }
  }

  private static void checkParent(Path file) throws IOException {
    // The directory's own check would call it "it", which here means the file.
    Path parent = Objects.requireNonNull(file.getParent());
    if (Files.isRegularFile(parent)) {
      throw new FileSystemException(null, null, parent + " is a file");
    }
    ResultFiles.checkDirectory(parent);
  }

  private static void checkNames(Path path) throws IOException {
    if (path.toString().startsWith(INDEX)) {
      throw new FileSystemException(null, null, "sync-diag keeps its list of results there");
    }
    for (Path name : path) {
      if (name.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
        throw new FileSystemException(
            null, null, "a name is longer than %d bytes".formatted(LONGEST_NAME));
      }
    }
  }

  /** Includes files that do not exist yet, so that a second run is refused only if the first is. */
  private Map<Object, String> filesNamedBy(List<String> inputs) {
    Map<Object, String> files = new HashMap<>();
    for (String input : inputs) {
      try {
        files.putIfAbsent(identity(real(workingDirectory.resolve(input), 0)), input);
      } catch (IOException e) {
        // This line is not the name of a file.
      }
    }
    return files;
  }

  /** Returns a value that is equal for all names of a file, including hard links. */
  private static Object identity(Path real) throws IOException {
    return Files.exists(real)
        ? Objects.requireNonNullElse(
            Files.readAttributes(real, BasicFileAttributes.class).fileKey(), real)
        : real;
  }

  /** Follows every link in an absolute path, even if its end or a link's target does not exist. */
  private static Path real(Path path, int links) throws IOException {
    if (links > MOST_LINKS) {
      throw new FileSystemException(null, null, "its links form a loop");
    }
    Path real = Objects.requireNonNull(path.getRoot());
    for (Path name : path) {
      Path next = real.resolve(name);
      real =
          Files.isSymbolicLink(next)
              ? real(real.resolve(Files.readSymbolicLink(next)), links + 1)
              : next.normalize();
    }
    return real;
  }

  private static boolean ignoresCase(Path directory) throws IOException {
    Path upper = Path.of(directory.toString().toUpperCase(Locale.ROOT));
    return !upper.equals(directory) && Files.exists(upper) && Files.isSameFile(upper, directory);
  }

  private static String key(Path path, boolean ignoresCase) {
    return ignoresCase ? ResultFiles.folded(path.toString()) : path.toString();
  }

  private String shownBase() {
    return quoted(base.toString().isEmpty() ? workingDirectory : base);
  }

  private static String quoted(Object text) {
    return "\"" + FreeText.displayName(text.toString()) + "\"";
  }
}
