package io.agentsync.cli.invocation;

import io.agentsync.StoreLocation;
import io.agentsync.internal.machine.PathSyntax;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.PlainAdvice;
import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes errors, notes and progress for people to stderr. */
public final class MessageWriter {

  private final Invocation call;
  private final Console console;
  private final GlobalOptions options;
  private final AtomicBoolean warnedOfLostAccess = new AtomicBoolean();

  MessageWriter(Invocation call, Console console, GlobalOptions options) {
    this.call = call;
    this.console = console;
    this.options = options;
  }

  /** Prints an error. */
  public void printError(CharSequence line) {
    toStderr(Text.of("sync-diag: ", line));
  }

  /** Prints what could not be read. The JSON formats include that in the output instead. */
  public ExitCode printProblems(Collection<Problem> problems) {
    if (!options.format().forPrograms()) {
      problems.forEach(problem -> printError(problem.path() + ": " + problem.reason()));
    }
    return problems.stream().allMatch(Problem::unused) ? ExitCode.DONE : ExitCode.STORE;
  }

  /** Prints a note for people, such as why the output is empty. */
  public void printNote(CharSequence line) {
    if (options.forPeople() && !options.quiet) {
      printWrapped(line);
    }
  }

  public void printTrouble(List<? extends CharSequence> lines) {
    lines.stream().limit(1).forEach(line -> printWrapped(Text.of("sync-diag: ", line)));
    lines.stream().skip(1).forEach(line -> printWrapped(Text.of("  ", line)));
  }

  /**
   * Prints why a wait has failed, and the advice below it. The cause joins the first line, because
   * an enclosing {@code exec} or {@code resume} takes only that line as the error.
   */
  public void printFailedWait(SyncFailedException failure) {
    String message = String.valueOf(failure.getMessage()).replaceFirst("\n", " ");
    // String.lines would also split at a carriage return, which can come from a user.
    String[] lines = message.split("\n", -1);
    printTrouble(
        Stream.concat(Stream.of(Text.of(lines[0])), Stream.of(lines).skip(1).map(PlainAdvice::of))
            .toList());
  }

  /**
   * Waits at a sync point, and meanwhile prints each new urgent cause, unless {@code -q} is given.
   * A warning about an arrival is always printed, because the wait may succeed in spite of it.
   */
  public <T> T tellingCauses(String syncId, Supplier<T> waiting) {
    return tellingCauses(syncId, any -> {}, waiting);
  }

  /** Does the same, and passes the wait on if it is given up. */
  public <T> T tellingCauses(String syncId, Consumer<Desertion> givenUp, Supplier<T> waiting) {
    Consumer<Explanation> print =
        found -> {
          List<Text> summary = found.summary();
          if (!options.quiet) {
            printTrouble(
                List.of(
                    Text.format("still waiting at %s: %s", syncId, summary.get(0)),
                    summary.get(1)));
          }
        };
    return call.admin().scriptWaits().tellingCauses(syncId, print, givenUp, waiting);
  }

  /** Returns whether to print progress. */
  public boolean showsProgress() {
    return console.errIsTerminal() && !options.quiet;
  }

  /** Prints progress. */
  public void printProgress(String line) {
    if (showsProgress()) {
      toStderr(line);
    }
  }

  /** Suggests the next command, on a terminal. */
  public void printNext(Scope scope, String... arguments) {
    if (options.forPeople() && showsProgress() && console.outIsTerminal()) {
      toStderr(Text.of("Next: ", call.command(scope, arguments)));
    }
  }

  /** Warns that a relative location names a different store in each working directory. */
  public void warnOfRelativeStore() {
    StoreLocation store = call.storeLocation();
    if (PathSyntax.ofPlatform().isRelativeLocation(store.location())) {
      printNote(
          "%s is a relative path, so it names a different store in each working directory. Use %s instead."
              .formatted(Passwords.mask(store.location()), call.location()));
    }
  }

  /** Warns that a replaced file has lost its group's bits. A batch warns only of its first file. */
  public void warnOfLostAccess(Path file) {
    if (!warnedOfLostAccess.getAndSet(true)) {
      printError(
          "warning: cannot copy the permissions of %s, so its group and the users in its ACL have lost access to it. Other replaced files may be affected too. Restore the access with chmod or setfacl."
              .formatted(file));
    }
  }

  /** Prints a message to stderr, wrapped if it goes to a terminal that is too narrow for it. */
  public void printWrapped(CharSequence line) {
    (console.errIsTerminal() ? call.answers().style().message(line) : List.of(line))
        .forEach(this::toStderr);
  }

  void toStderr(CharSequence line) {
    console.printToStderr(line);
  }
}
