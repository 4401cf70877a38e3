package io.agentsync.cli.runner;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.PatternSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Chooses what in a command's output says why the command failed. That is the error of the last
 * stack trace, or else the last few error lines, unless the command evidently continued after them.
 * Otherwise it is the last few lines, if the command chose to fail and they are not warnings or
 * progress reports.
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

  /** The frames of a stack trace that a JSON log has put into a string. */
  private static final Pattern QUOTED_FRAMES = Pattern.compile("\\\\n(?: ++|\\\\t)at [^\"]*+");

  private static final Pattern LOG_LEVEL = Pattern.compile("\\b(?:ERROR|FATAL|CRITICAL|SEVERE)\\b");

  private static final PatternSearch ERROR =
      PatternSearch.of(
          "error|fatal|critical|severe|level|curl|(|command|: not|no such|permission|unbound|segmentation",
          LOG_LEVEL.pattern()
              + "|(?i:\\b(?:error|fatal)(?:\\[\\w++\\])?\"?:|level\\W{1,4}(?:error|fatal))|^curl: \\(\\d++\\)|\\(\\w+Error\\)$"
              + "|command not found|: not found$|No such file or directory|Permission denied|unbound variable|Segmentation fault");

  /**
   * These also occur in what follows an error, such as "step 2 failed", so they never replace one.
   */
  private static final PatternSearch COMPLAINT =
      PatternSearch.of(
          "error|failed|can|could|unable|invalid|denied|refused|unauthorized",
          "(?i)\\b(?:error|failed|cannot|can't|could not|unable to|invalid|denied|refused|unauthorized)\\b");

  private static final PatternSearch HARMLESS =
      PatternSearch.of(
          "warn|info|debug|trace|notice|slf4j|picked|npm|0%|1%|2%|3%|4%|5%|6%|7%|8%|9%|: |[|level",
          "\\b(?:WARN|WARNING|INFO|DEBUG|TRACE|NOTICE)\\b|Warning:|^SLF4J|^Picked up |^npm (?:warn|notice)|\\d%(?:\\||$)"
              + "|(?i:(?:^|: |\\[)(?:warning|warn|info|debug)[:\\]]|level\\W{1,4}(?:warn|info|debug))");

  /** Lines that say nothing, and the output of {@code set -x}. */
  private static final Pattern NOISE =
      Pattern.compile(
          "^\\P{L}*+$|^Node\\.js v\\d|^\\S+:\\d++$|^\\(Use `node |^\\++ |^Try '.*--help|^note: |^During task with name|^For troubleshooting|"
              + "^stack backtrace:|^(?:Terminated|Killed)$");

  /** What a launcher says about the failure of its child, which has printed the real error. */
  private static final PatternSearch ECHO =
      PatternSearch.of(
          "make|gmake|npm|exit|subprocess|command|error",
          "^g?make(?:\\[\\d++\\])?: \\*\\*\\*|^npm (?:ERR!|error)|^exit status \\d|^subprocess\\.CalledProcessError|Command failed|^ERROR conda\\.cli");

  /** Python reports these while it shuts down, after the exception that ended the program. */
  private static final Pattern IGNORED =
      Pattern.compile("Exception ignored |future: <|asyncgen: <");

  /** Node can print the stack of a warning too. */
  private static final String NODE_WARNING = "(node:";

  /** A client that retries often logs these without calling them errors. */
  private static final Pattern TROUBLE =
      Pattern.compile(
          "(?i)too many requests|rate.?limit(?:ed|.?error|.exceeded|.reached)|overloaded|service unavailable|bad gateway|internal server error|timed out|connection (?:refused|reset|error)|(?:error|failed|\\b429\\b).*retry");

  /** A running command that has printed this many lines after an error has moved on. */
  private static final int RECENT_LINES = 3;

  /** How many lines are shown if any of them could be the reason. */
  private static final int FEW = 3;

  /** Leaves room for standard error in what is stored. */
  private static final int STORED_LINES_OF_OUTPUT = 15;

  private static final String OUTPUT_HEADING = "--- end of standard output ---";

  private final List<String> lines;

  /** The errors of the last stack trace, and of those shortly before it. */
  private final List<String> traces = new ArrayList<>();

  /** The recent errors and complaints since the last stack trace. */
  private final List<String> errors = new ArrayList<>();

  /** The ordinary lines at the end. */
  private final List<String> lastLines = new ArrayList<>();

  /** The ordinary line before a log line that is the only error, and may just say "giving up". */
  private List<String> beforeError = List.of();

  private boolean errorIsCertain;
  private int linesAfterError;
  private int linesAfterTrace;

  private ErrorLine(String text) {
    lines =
        text.lines()
            .skip(Math.max(0, text.lines().count() - MOST_LINES))
            .map(line -> FreeText.truncate(line, LONGEST_LINE))
            .map(line -> QUOTED_FRAMES.matcher(line).replaceAll(""))
            .toList();
    scan();
  }

  /**
   * Describes a failed command. Some programs, such as pytest, report errors on standard output, so
   * its end is used if standard error has no certain error. Both texts are plain and masked.
   */
  static ErrorDetail detail(String stderr, String output, int exitCode) {
    Optional<String> line = of(stderr, exitCode);
    if (output.isBlank() || !choseToFail(exitCode) || new ErrorLine(stderr).isCertain()) {
      return ErrorDetail.ofStderr(stderr, line);
    }
    ErrorLine printed = new ErrorLine(output);
    List<String> text =
        printed.lines.stream().filter(it -> !it.isBlank() && !isBinary(it)).toList();
    if (text.isEmpty()) {
      return ErrorDetail.ofStderr(stderr, line);
    }
    String reason =
        printed.traces.isEmpty()
            ? PrintedError.join(last(FEW, text).stream().map(String::strip).toList())
            : printed.choose(exitCode).orElseThrow();
    return ErrorDetail.ofStderr(
        String.join(
                "\n", stderr, OUTPUT_HEADING, String.join("\n", last(STORED_LINES_OF_OUTPUT, text)))
            .strip(),
        Optional.of(PrintedError.withNote(reason, "standard error: ", line.stream().toList())));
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
    return new ErrorLine(stderr)
        .choose(exitCode)
        .or(() -> exitCode == TIMEOUT ? ofRunning(stderr) : Optional.empty())
        .filter(it -> !it.isBlank());
  }

  /** Returns the error at the end of what a command has printed so far. */
  static Optional<String> ofRunning(String stderr) {
    ErrorLine found = new ErrorLine(stderr);
    return found
        .certainWithin(RECENT_LINES - 1)
        .or(() ->
            last(RECENT_LINES, found.lines).reversed().stream()
                .filter(TROUBLE.asPredicate())
                .findFirst());
  }

  private static boolean choseToFail(int exitCode) {
    return exitCode != 0 && exitCode != TIMEOUT && !ExitCodes.isSignal(exitCode);
  }

  private boolean isCertain() {
    return errorIsCertain || !traces.isEmpty();
  }

  private Optional<String> choose(int exitCode) {
    if (!choseToFail(exitCode)) {
      return certainWithin(STOPPED.contains(exitCode) ? 0 : MOST_LINES_AFTER)
          .or(() -> exitCode == 0 ? errorLines() : Optional.empty());
    }
    // The command may have handled the error, and then failed with a plain message.
    List<String> closing = linesAfterError > 0 ? last(1, lastLines) : List.of();
    if (!traces.isEmpty()) {
      List<String> later = new ArrayList<>(errors);
      closing.forEach(line -> remember(later, line));
      return Optional.of(withLastLines(lastAfterOthers(traces), later));
    }
    return errorLines()
        .map(it -> withLastLines(PrintedError.withNote(it, "after: ", beforeError), closing))
        .or(() -> lastLines.isEmpty() ? Optional.empty() : Optional.of(lastAfterOthers(lastLines)));
  }

  /** Returns the certain error, unless more than so many ordinary lines have followed it. */
  private Optional<String> certainWithin(int mostLinesAfter) {
    if ((errorIsCertain ? linesAfterError : linesAfterTrace) > mostLinesAfter) {
      return Optional.empty();
    }
    return !traces.isEmpty() && linesAfterTrace <= MOST_LINES_AFTER
        ? Optional.of(withLastLines(lastAfterOthers(traces), errors))
        : errorLines().filter(any -> errorIsCertain);
  }

  private Optional<String> errorLines() {
    return errors.isEmpty() ? Optional.empty() : Optional.of(PrintedError.join(errors));
  }

  private static String withLastLines(String message, List<String> later) {
    return PrintedError.withNote(
        message, later.size() == 1 ? "last line: " : "last lines: ", later);
  }

  private static String lastAfterOthers(List<String> found) {
    int last = found.size() - 1;
    return PrintedError.withNote(found.get(last), "after: ", found.subList(0, last));
  }

  private void scan() {
    StackTraces reader = new StackTraces(lines);
    int index = 0;
    while (index < lines.size()) {
      PrintedError trace = reader.at(index).orElse(null);
      if (trace == null) {
        index = readLine(index);
        continue;
      }
      if (index > 0 && IGNORED.matcher(lines.get(index - 1)).lookingAt()) {
        if (traces.isEmpty()) {
          found(trace.message(), false);
        }
      } else if (!lines.get(index).startsWith(NODE_WARNING)) {
        if (lines.subList(index, trace.end()).stream().anyMatch(PrintedError::isIndented)) {
          foundTrace(trace.message());
        } else {
          // Without frames, "Error: giving up" is a line like any other.
          found(trace.message(), true);
        }
      }
      index = trace.end();
    }
  }

  /** Reads a line outside a stack trace, and returns the index of the next one. */
  private int readLine(int index) {
    String line = lines.get(index);
    if (isBinary(line)) {
      lastLines.clear();
      return index + 1;
    }
    if (NOISE.matcher(line).lookingAt() || IGNORED.matcher(line).lookingAt()) {
      return index + 1;
    }
    if (PrintedError.isIndented(line) && ERROR.indexIn(line.strip()) != 0) {
      return index + 1;
    }
    boolean harmless = isHarmless(line);
    boolean certain = ERROR.occursIn(line);
    if (!harmless && (certain || ECHO.occursIn(line))) {
      PrintedError printed = PrintedError.at(lines, index);
      found(printed.message(), certain);
      return printed.end();
    }
    linesAfterTrace++;
    if (++linesAfterError > MOST_LINES_AFTER) {
      forgetErrors();
    }
    if (harmless) {
      lastLines.clear();
    } else {
      remember(lastLines, line);
      if (COMPLAINT.occursIn(line)) {
        found(line, false);
      }
    }
    return index + 1;
  }

  private void foundTrace(String message) {
    if (linesAfterTrace > MOST_LINES_AFTER) {
      traces.clear();
    }
    if (!ECHO.occursIn(message)) {
      remember(traces, message);
    } else {
      // The child may have printed the real error, or nothing at all.
      String text =
          isCertain()
              ? withLastLines(
                  traces.isEmpty() ? PrintedError.join(errors) : lastAfterOthers(traces),
                  List.of(message))
              : PrintedError.withNote(message, "after: ", lastLines);
      traces.clear();
      traces.add(text);
    }
    forgetErrors();
    lastLines.clear();
    linesAfterError = 0;
    linesAfterTrace = 0;
  }

  private void found(String message, boolean certain) {
    if (ECHO.occursIn(message)) {
      if (errors.isEmpty() && traces.isEmpty()) {
        errors.add(lastLines.isEmpty() ? message : lastAfterOthers(lastLines));
        lastLines.clear();
      }
    } else if (certain || !errorIsCertain) {
      boolean onlyLogged = errors.isEmpty() && LOG_LEVEL.matcher(message).find();
      beforeError = onlyLogged ? List.copyOf(last(1, lastLines)) : List.of();
      remember(errors, message);
      errorIsCertain = certain;
      linesAfterError = 0;
    }
  }

  private void forgetErrors() {
    errors.clear();
    errorIsCertain = false;
  }

  /** Keeps the last few different lines. */
  private static void remember(List<String> recent, String line) {
    recent.remove(line);
    recent.add(line);
    if (recent.size() > FEW) {
      recent.remove(0);
    }
  }

  private static List<String> last(int count, List<String> all) {
    return all.subList(Math.max(0, all.size() - count), all.size());
  }

  /** A log line's level comes before its text, which may quote an error or a warning. */
  private static boolean isHarmless(String line) {
    int harmless = HARMLESS.indexIn(line);
    int error = harmless < 0 ? -1 : ERROR.indexIn(line);
    return harmless >= 0 && (error < 0 || error >= harmless);
  }

  private static boolean isBinary(String line) {
    return line.chars().filter(c -> c == '\uFFFD').count() * 5 > line.length();
  }
}
