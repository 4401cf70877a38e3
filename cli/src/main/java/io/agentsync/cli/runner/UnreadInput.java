package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.machine.InputOrigin;
import io.agentsync.internal.machine.InputPipe;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Deals with standard input that no command gets. Input that may belong to a {@code while read}
 * loop is never read here.
 */
public final class UnreadInput {

  /** Identifies the file that {@code resume} has as its input. Any stage may be the reader. */
  private static final String RESUME_INPUT = "SYNC_DIAG_RESUME_INPUT";

  private static final Path STDIN = Path.of("/dev/stdin");

  private static final Duration END_OF_INPUT = Duration.ofSeconds(1);

  private UnreadInput() {}

  /** Tells the steps of a job's program which file is the input of the program as a whole. */
  static void exportInputOfResume(Map<String, String> environment) {
    regularFile(STDIN)
        .ifPresentOrElse(
            file -> environment.put(RESUME_INPUT, file), () -> environment.remove(RESUME_INPUT));
  }

  /**
   * Checks the standard input of a step that has no {@code --stdin}.
   *
   * @throws CommandException if the input is meant for the step's command, which would not get it
   */
  public static void checkStep(Invocation call, String id, List<String> command) {
    try {
      if (!call.inputIsTerminal() && isForStep(call, id, command)) {
        throw CommandException.usage(notPassed(id));
      }
    } catch (IOException e) {
      // The command could not have read it either.
    }
  }

  private static String notPassed(String id) {
    return "the command of the step %s would not get the pipe or file on standard input. To pass it on, add --stdin. If it is not meant for the command, add </dev/null."
        .formatted(id);
  }

  private static boolean isForStep(Invocation call, String id, List<String> command)
      throws IOException {
    boolean hasData = call.input().available() > 0;
    if (!(call.input() instanceof FileInputStream input)) {
      warnIf(hasData, call, id);
      return false;
    }
    Optional<String> file = regularFile(STDIN);
    if (file.isPresent()) {
      // A command that names the file reads it by itself, as is usual under fanout --files.
      if (!hasData
          || input.getChannel().position() > 0
          || file.equals(call.variable(RESUME_INPUT))
          || command.stream().anyMatch(word -> file.equals(regularFile(call, word)))) {
        return false;
      }
    } else if (isDevice()) {
      return false;
    }
    InputOrigin origin = InputOrigin.ofThisProcess(file.isPresent());
    if (origin == InputOrigin.UNKNOWN && file.isPresent()) {
      // Unlike a pipe, a file from which nothing has been read belongs to no loop.
      return true;
    }
    warnIf(hasData && (origin == InputOrigin.SHARED || origin == InputOrigin.UNKNOWN), call, id);
    return switch (origin) {
      case SHELL -> hasData || !hasEnded(input);
      case PROGRAM -> hasData;
      case LOOP, SHARED, UNKNOWN -> false;
    };
  }

  /** Warns of data that may as well be meant for a later command of the caller. */
  private static void warnIf(boolean unread, Invocation call, String id) {
    if (unread) {
      call.messages().printError("warning: " + notPassed(id));
    }
  }

  /** A loop leaves an exhausted pipe to the commands that it has started in the background. */
  private static boolean hasEnded(InputStream input) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("sync-diag-input")
        .start(() -> {
          try {
            ended.complete(input.read() < 0);
          } catch (IOException e) {
            ended.complete(false);
          }
        });
    return ended.completeOnTimeout(false, END_OF_INPUT.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private static boolean isDevice() {
    try {
      return ((Integer) Files.getAttribute(STDIN, "unix:mode") & 0170000) == 0020000;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  private static Optional<String> regularFile(Invocation call, String word) {
    try {
      // In the command, these names mean its own, empty input.
      return word.matches("/(dev/stdin|.*/fd/0)")
          ? Optional.empty()
          : regularFile(call.directory().resolve(word));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Returns the device and inode of a regular file. */
  private static Optional<String> regularFile(Path path) {
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class))
          .filter(BasicFileAttributes::isRegularFile)
          .map(BasicFileAttributes::fileKey)
          .map(Object::toString);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Lets the writer of a pipe finish, although exec has skipped or stopped its command. */
  public static void spareWriter(Invocation call) {
    if (!(call.input() instanceof FileInputStream)) {
      return;
    }
    InputPipe pipe = InputPipe.ofThisProcess().orElse(null);
    if (pipe == null) {
      return;
    }
    boolean discards = pipe.discardArguments().map(UnreadInput::startDiscarding).orElse(false);
    if (pipe.mayHaveWriter()) {
      call.messages()
          .printNote(
              "sync-diag: standard input is a pipe%s. If the pipeline fails with 141 (SIGPIPE), save the input in a file and redirect from that file."
                  .formatted(
                      discards
                          ? ". What no other command reads is discarded for up to %ds"
                              .formatted(InputPipe.SECONDS)
                          : ", which exec does not read"));
    }
  }

  private static boolean startDiscarding(List<String> arguments) {
    try {
      var _ =
          HelperShell.of(InputPipe.DISCARD, "sync-diag-discard", arguments.toArray(String[]::new))
              .redirectInput(Redirect.INHERIT)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
