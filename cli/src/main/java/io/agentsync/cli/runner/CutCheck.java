package io.agentsync.cli.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.internal.machine.Pipes;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Notices an output that may have been cut, because its writer does not wait for a full pipe. That
 * is a Node which has bypassed {@link BlockingNode}. An output that just fills the pipe looks the
 * same as a cut one, so this also takes a sign of such a writer. The reader is never paused.
 */
final class CutCheck {

  /** The size of a read. After a shorter one, the pipe is empty. */
  static final int CHUNK = 64 * 1024;

  /** A full pipe holds less than its capacity if small writes have left pages partly unused. */
  private static final int UNUSED = 8 * 1024;

  private static final Pattern BY_PATH = Pattern.compile("/node(?![\\w./-])");
  private static final Pattern BY_NAME = Pattern.compile("\\b(node|npx)\\b");
  private static final Pattern OTHER_PATH =
      Pattern.compile("\\b(PATH=|nvm\\b|env\\s+-i)|-permission\\s");
  private static final Pattern INTERPRETER =
      Pattern.compile("(ba|da|k|z)?sh|python[\\d.]*|perl|ruby");

  /** A program whose first executable argument is another program. */
  private static final Pattern LAUNCHER =
      Pattern.compile("env|timeout|time|nice|ionice|nohup|setsid|stdbuf|flock|sudo");

  private static final int LONGEST_SCRIPT = 64 * 1024;

  /**
   * The process whose standard output is read.
   *
   * @param mayBeNode backs up the pipe's mode, which Node may restore before the reader has woken
   */
  record Writer(long pid, BooleanSupplier mayBeNode) {

    static Writer of(Process process, List<String> command, BlockingNode node) {
      return new Writer(process.pid(), () -> mayBypass(command, node::isWrapper, node::isOnPath));
    }
  }

  private final int capacity;
  private final InputStream pipe;
  private final Writer writer;
  private boolean nonBlocking;
  private long total;
  private long lastFullAt = -1;

  /** Watches a pipe, and reads nothing from it. */
  CutCheck(int capacity, InputStream pipe, Writer writer) {
    this.capacity = capacity;
    this.pipe = pipe;
    this.writer = writer;
  }

  /** Notes one read. Call this immediately, because Node restores the pipe's mode when it exits. */
  synchronized void note(int count) {
    total += count;
    if (count < CHUNK - UNUSED) {
      return;
    }
    nonBlocking = nonBlocking || Pipes.hasNonBlockingStdout(writer.pid());
    int left = available();
    if (count + left >= capacity - UNUSED) {
      lastFullAt = total + left;
    }
  }

  private int available() {
    try {
      return pipe.available();
    } catch (IOException closed) {
      return 0;
    }
  }

  synchronized boolean mayBeCut() {
    return total == lastFullAt && (nonBlocking || writer.mayBeNode().getAsBoolean());
  }

  /**
   * Returns whether a command appears to start Node in a way that bypasses the wrapper. It looks at
   * the program and at an interpreter's script, but not at their arguments, which may be inputs.
   * This reads files, so ask only if the answer matters.
   */
  static boolean mayBypass(
      List<String> command, Predicate<String> wrapper, BooleanSupplier wrapperOnPath) {
    if (command.stream().anyMatch(word -> !wrapper.test(word) && isNodeByPath(word))) {
      return true;
    }
    StringBuilder text = new StringBuilder();
    boolean launched = false;
    boolean interpreted = false;
    String previous = "";
    for (String word : command) {
      boolean isWrapper = wrapper.test(word);
      text.append(isWrapper ? "node" : word).append(' ');
      String name = word.substring(word.lastIndexOf('/') + 1);
      boolean isOption = word.startsWith("-") || previous.matches("[-+][a-z]*o");
      if (!interpreted && INTERPRETER.matcher(name).matches()) {
        interpreted = true;
      } else if (!interpreted && (LAUNCHER.matcher(name).matches() || word.matches("[A-Z_]+=.*"))) {
        launched = true;
      } else if (interpreted ? !isOption : !launched || ProgramSearch.find(word).isPresent()) {
        text.append(isWrapper ? String.join(" ", optionsAfter(word, command)) : script(word));
        break;
      }
      previous = word;
    }
    text.append(' ');
    return BY_PATH.matcher(text).find()
        || (BY_NAME.matcher(text).find()
            && (!wrapperOnPath.getAsBoolean() || OTHER_PATH.matcher(text).find()));
  }

  private static boolean isNodeByPath(String word) {
    return word.endsWith("/node") && ProgramSearch.find(word).isPresent();
  }

  private static List<String> optionsAfter(String program, List<String> command) {
    return command.stream()
        .skip(command.indexOf(program) + 1L)
        .takeWhile(it -> it.startsWith("-"))
        .toList();
  }

  private static String script(String word) {
    File file = ProgramSearch.find(word).map(Path::toFile).orElse(new File(word));
    if (!file.isFile()) {
      return "";
    }
    try (InputStream in = new FileInputStream(file)) {
      String text = new String(in.readNBytes(LONGEST_SCRIPT), UTF_8);
      return text.contains("\0") ? "" : text;
    } catch (IOException e) {
      return "";
    }
  }
}
