package io.agentsync.cli.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the stack traces of Python, Node, Java, Go and Rust. */
final class StackTraces {

  private static final String TRACEBACK = "Traceback (most recent call last):";
  private static final String DIRECT_CAUSE = "The above exception was the direct cause";
  private static final String WHILE_HANDLING = "During handling of the above exception";

  /** How many lines a message may have before its trace continues. */
  private static final int LONGEST_MESSAGE = 40;

  private static final Pattern GROUP_MARGIN = Pattern.compile("^ +[|+] ?");
  private static final Pattern PYTHON_EXCEPTION = Pattern.compile("[A-Za-z_][\\w.<>]*+(?::|$)");
  private static final Pattern THROWN =
      Pattern.compile(
          "(?:Exception in thread \"[^\"]*+\" |Uncaught )?\\[?[\\w.$]*+(?<=Error|Exception)(?: \\[\\w++\\])?(?::.*)?");
  private static final Pattern THREAD = Pattern.compile("^Exception in thread \"[^\"]*+\" ");
  private static final Pattern FRAME = Pattern.compile("\\s++at \\S");
  private static final Pattern CAUSE =
      Pattern.compile("^(?:Caused by: | ++\\[?cause\\]?: (?=[\\w.]*(?:Error|Exception)))");
  private static final Pattern NESTED =
      Pattern.compile("^ ++(?:\\w++: )?(?=[\\w.]*(?:Error|Exception)(?: \\[\\w++\\])?: )");
  private static final Pattern GO_PANIC = Pattern.compile("(?:panic|fatal error): ");
  private static final Pattern GO_TRACE =
      Pattern.compile("|\\s.*|goroutine .*|created by .*|\\[signal .*|\\S+\\(.*\\)");
  private static final Pattern RUST_PANIC = Pattern.compile("thread '.*panicked at ");

  private final List<String> lines;

  StackTraces(List<String> lines) {
    this.lines = lines;
  }

  /** Returns the error of the trace that begins at a line, if one does. */
  Optional<PrintedError> at(int first) {
    String line = line(first);
    if (line.endsWith(TRACEBACK)) {
      return Optional.of(pythonChain(first));
    }
    if (line.isEmpty() || PrintedError.isIndented(line)) {
      return Optional.empty();
    }
    if (GO_PANIC.matcher(line).lookingAt()) {
      return Optional.of(new PrintedError(line, skip(first + 1, GO_TRACE.asMatchPredicate())));
    }
    if (RUST_PANIC.matcher(line).lookingAt()) {
      return Optional.of(PrintedError.at(lines, first));
    }
    if (THROWN.matcher(line).matches() || THREAD.matcher(line).find() || isFrame(first + 1)) {
      return Optional.of(withFrames(first));
    }
    return Optional.empty();
  }

  /**
   * Python prints the root cause first, and the exception that ended the program last. An exception
   * that was being handled may be the real reason or a harmless one, so the result names both the
   * root and the last wrapped exception that involves a handler.
   */
  private PrintedError pythonChain(int first) {
    PrintedError last = python(first);
    String root = last.message();
    String inHandler = root;
    for (int link = link(last.end()); link >= 0; link = link(last.end())) {
      String handled = last.message();
      last = python(link + 2);
      if (line(link).startsWith(WHILE_HANDLING)) {
        inHandler = link(last.end()) >= 0 ? last.message() : handled;
      }
    }
    return last.causedBy(List.of(inHandler, root));
  }

  /** Returns the line that chains the next traceback to the one before, or -1. */
  private int link(int from) {
    for (int i = from; i < from + LONGEST_MESSAGE && !line(i).endsWith(TRACEBACK); i++) {
      if ((line(i).startsWith(DIRECT_CAUSE) || line(i).startsWith(WHILE_HANDLING))
          && line(i + 2).endsWith(TRACEBACK)) {
        return i;
      }
    }
    return -1;
  }

  private PrintedError python(int first) {
    if (GROUP_MARGIN.matcher(line(first)).find()) {
      return group(first);
    }
    int exception = skip(first + 1, it -> !PYTHON_EXCEPTION.matcher(it).lookingAt());
    return exception < lines.size()
        ? PrintedError.at(lines, exception)
        : new PrintedError(line(exception - 1).strip(), exception);
  }

  /** A group's own message only counts its members, so this returns the first innermost member. */
  private PrintedError group(int first) {
    int end = skip(first, GROUP_MARGIN.asPredicate());
    List<String> member = new ArrayList<>();
    for (String line : lines.subList(first + 1, end)) {
      if (line.strip().startsWith("+-+")) {
        member.clear();
      } else if (line.strip().startsWith("+--")) {
        break;
      } else {
        member.add(GROUP_MARGIN.matcher(line).replaceFirst(""));
      }
    }
    StackTraces inner = new StackTraces(member);
    return new PrintedError(inner.at(0).map(PrintedError::message).orElse(inner.line(0)), end);
  }

  /** Java and Node print the outer error first, and its causes among the frames and properties. */
  private PrintedError withFrames(int first) {
    PrintedError outer = PrintedError.at(lines, first);
    String message = THREAD.matcher(outer.message()).replaceFirst("");
    String root = message;
    int end = afterMessage(outer.end());
    while (PrintedError.isIndented(line(end)) || CAUSE.matcher(line(end)).find()) {
      if (CAUSE.matcher(line(end)).find()) {
        PrintedError cause = PrintedError.at(lines, end);
        root = cause.message().substring(cause.message().indexOf(':') + 1).strip();
        end = afterMessage(cause.end());
      } else {
        // Node prints an error in a property or an array, as in an AggregateError, with its frames.
        if (isFrame(end + 1) && NESTED.matcher(line(end)).find()) {
          root = NESTED.matcher(line(end)).replaceFirst("");
        }
        end++;
      }
    }
    return new PrintedError(message, end).causedBy(List.of(root));
  }

  /** Skips the rest of a message if frames follow it. */
  private int afterMessage(int from) {
    for (int i = from;
        i < from + LONGEST_MESSAGE
            && !THROWN.matcher(line(i)).matches()
            && !CAUSE.matcher(line(i)).find();
        i++) {
      if (isFrame(i)) {
        return i;
      }
    }
    return from;
  }

  private boolean isFrame(int index) {
    return FRAME.matcher(line(index)).lookingAt();
  }

  private int skip(int from, Predicate<String> skipped) {
    int index = from;
    while (index < lines.size() && skipped.test(lines.get(index))) {
      index++;
    }
    return index;
  }

  private String line(int index) {
    return index < lines.size() ? lines.get(index) : "";
  }
}
