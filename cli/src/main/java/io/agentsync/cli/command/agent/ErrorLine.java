package io.agentsync.cli.command.agent;

import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.FreeText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses the line of a command's standard error that says why the command failed. That is the last
 * error that can be recognized, unless the command evidently continued after it. Otherwise it is
 * the last line, if the command chose to fail and that line is no warning or progress report.
 */
final class ErrorLine {

  /* These two bound the time and the memory that the patterns take. */
  private static final int LONGEST_LINE = 1_000;
  private static final int MOST_LINES = 20_000;

  /** Notes, hints and a script's cleanup take no more lines than this after an error. */
  private static final int MOST_LINES_AFTER = 20;

  private static final int SIGKILL = 137;
  private static final int TIMEOUT = 124;

  /** The exit codes of {@code timeout}, SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> STOPPED = Set.of(124, 129, 130, 143);

  private static final Pattern ERROR =
      Pattern.compile(
          "\\b(?:ERROR|FATAL|CRITICAL|SEVERE)\\b|(?i:\\b(?:error|fatal)(?:\\[\\w++\\])?\"?:|level\\W{1,4}(?:error|fatal))|^curl: \\(\\d++\\)|\\(\\w+Error\\)$"
              + "|command not found|: not found$|No such file or directory|Permission denied|unbound variable|Segmentation fault");

  /**
   * These also occur in what follows an error, such as "step 2 failed", so they never replace one.
   */
  private static final Pattern COMPLAINT =
      Pattern.compile(
          "(?i)\\b(?:error|failed|cannot|can't|could not|unable to|invalid|denied|refused|unauthorized)\\b");

  private static final Pattern HARMLESS =
      Pattern.compile(
          "\\b(?:WARN|WARNING|INFO|DEBUG|TRACE|NOTICE)\\b|Warning:|^SLF4J|^Picked up |^npm (?:warn|notice)|\\d%(?:\\||$)"
              + "|(?i:(?:^|: |\\[)(?:warning|warn|info|debug)[:\\]]|level\\W{1,4}(?:warn|info|debug))");

  /** Lines that say nothing, and the output of {@code set -x}. */
  private static final Pattern NOISE =
      Pattern.compile(
          "^\\P{L}*+$|^Node\\.js v\\d|^\\(Use `node |^\\++ |^Try '.*--help|^note: |^During task with name|^For troubleshooting|"
              + "^stack backtrace:|^(?:Terminated|Killed)$");

  /** What a launcher says about the failure of its child, which has printed the real error. */
  private static final Pattern ECHO =
      Pattern.compile(
          "^g?make(?:\\[\\d++\\])?: \\*\\*\\*|^npm (?:ERR!|error)|^exit status \\d|^subprocess\\.CalledProcessError|Command failed|^ERROR conda\\.cli");

  /** Python reports these while it shuts down, after the exception that ended the program. */
  private static final Pattern IGNORED =
      Pattern.compile("Exception ignored |future: <|asyncgen: <");

  /** A client that retries often logs these without calling them errors. */
  private static final Pattern TROUBLE =
      Pattern.compile(
          "(?i)too many requests|rate.?limit(?:ed|.?error|.exceeded|.reached)|overloaded|service unavailable|bad gateway|internal server error|timed out|connection (?:refused|reset|error)|(?:error|failed|\\b429\\b).*retry");

  /** A running command that has printed this many lines after an error has moved on. */
  private static final int RECENT_LINES = 3;

  private final List<String> lines;
  private Optional<String> error = Optional.empty();
  private Optional<String> lastLine = Optional.empty();
  private boolean errorIsCertain;
  private int linesAfterError;

  private ErrorLine(List<String> lines) {
    this.lines = lines;
  }

  /**
   * Returns the error, as one line.
   *
   * @param stderr plain text whose secrets are already masked
   */
  static Optional<String> of(String stderr, int exitCode) {
    if (exitCode == SIGKILL) {
      return Optional.empty();
    }
    ErrorLine found =
        new ErrorLine(
            stderr
                .lines()
                .skip(Math.max(0, stderr.lines().count() - MOST_LINES))
                .map(line -> FreeText.truncate(line, LONGEST_LINE))
                .toList());
    found.scan();
    return found
        .choose(exitCode)
        .or(() -> exitCode == TIMEOUT ? ofRunning(stderr) : Optional.empty())
        .filter(it -> !it.isBlank());
  }

  /** Returns the error at the end of what a command has printed so far. */
  static Optional<String> ofRunning(String stderr) {
    List<String> lines = stderr.lines().map(it -> FreeText.truncate(it, LONGEST_LINE)).toList();
    ErrorLine found = new ErrorLine(lines);
    found.scan();
    return found
        .error
        .filter(any -> found.errorIsCertain && found.linesAfterError < RECENT_LINES)
        .or(
            () ->
                lines.stream()
                    .skip(Math.max(0, lines.size() - RECENT_LINES))
                    .filter(TROUBLE.asPredicate())
                    .reduce((earlier, later) -> later));
  }

  private Optional<String> choose(int exitCode) {
    if (STOPPED.contains(exitCode)) {
      return error.filter(any -> errorIsCertain && linesAfterError == 0);
    }
    if (ExitCodes.isSignal(exitCode)) {
      return error.filter(any -> errorIsCertain);
    }
    return exitCode == 0 ? error : error.map(this::withLastLine).or(() -> lastLine);
  }

  /** The command may have handled the error, and then failed with a plain message. */
  private String withLastLine(String message) {
    return lastLine
        .filter(any -> linesAfterError > 0)
        .map(last -> "%s (last line: %s)".formatted(message, last))
        .orElse(message);
  }

  private void scan() {
    StackTraces traces = new StackTraces(lines);
    int index = 0;
    while (index < lines.size()) {
      PrintedError trace = traces.at(index).orElse(null);
      if (trace == null) {
        index = readLine(index);
      } else {
        // Node can print the stack of a warning too.
        if (!lines.get(index).startsWith("(node:")) {
          found(trace.message(), index == 0 || !IGNORED.matcher(lines.get(index - 1)).lookingAt());
        }
        index = trace.end();
      }
    }
  }

  /** Reads a line outside a stack trace, and returns the index of the next one. */
  private int readLine(int index) {
    String line = lines.get(index);
    if (isBinary(line)) {
      lastLine = Optional.empty();
      return index + 1;
    }
    if (NOISE.matcher(line).find() || IGNORED.matcher(line).lookingAt()) {
      return index + 1;
    }
    if (PrintedError.isIndented(line) && !ERROR.matcher(line.strip()).lookingAt()) {
      return index + 1;
    }
    boolean harmless = isHarmless(line);
    boolean certain = ERROR.matcher(line).find();
    if (!harmless && (certain || ECHO.matcher(line).find())) {
      PrintedError printed = PrintedError.at(lines, index);
      found(printed.message(), certain);
      return printed.end();
    }
    lastLine = harmless ? Optional.empty() : Optional.of(line);
    if (++linesAfterError > MOST_LINES_AFTER) {
      error = Optional.empty();
      errorIsCertain = false;
    }
    if (!harmless && COMPLAINT.matcher(line).find()) {
      found(line, false);
    }
    return index + 1;
  }

  private void found(String message, boolean certain) {
    if (ECHO.matcher(message).find()) {
      error = error.or(() -> lastLine).or(() -> Optional.of(message));
    } else if (certain || !errorIsCertain) {
      error = Optional.of(message);
      errorIsCertain = certain;
      linesAfterError = 0;
    }
  }

  /** A log line's level comes before its text, which may quote an error or a warning. */
  private static boolean isHarmless(String line) {
    Matcher harmless = HARMLESS.matcher(line);
    Matcher error = ERROR.matcher(line);
    return harmless.find() && !(error.find() && error.start() < harmless.start());
  }

  private static boolean isBinary(String line) {
    return line.chars().filter(c -> c == '\uFFFD').count() * 5 > line.length();
  }
}
