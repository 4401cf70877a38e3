package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.runner.CommandResult;
import io.agentsync.cli.runner.Redelivery;
import io.agentsync.cli.runner.TextSource;
import io.agentsync.internal.origin.FileTimes;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file to which the command of {@code exec} writes its result. A file from before the command
 * is recognized by its attributes, so it is neither changed nor compared with any clock.
 */
final class ResultFile implements CommandResult {

  enum Syntax {
    JSON,
    TEXT
  }

  private final Invocation call;
  private final String name;
  private final Path path;
  private final Syntax syntax;
  private FileTimes before = FileTimes.NONE;

  ResultFile(Invocation call, String name, Syntax syntax) {
    this.call = call;
    this.syntax = syntax;
    this.name = name;
    this.path = call.directory().resolve(name);
  }

  @Override
  public Text redelivery(Redelivery again) {
    return syntax == Syntax.TEXT ? again.ofTextFile(path) : again.ofFile(path);
  }

  /** Half of a JSON document is invalid, but half of a text is not. */
  @Override
  public boolean isFinished() {
    try {
      return syntax == Syntax.JSON && read().isPresent();
    } catch (CommandException e) {
      return false;
    }
  }

  /** Notes the state of the file, and waits until any write would give it another timestamp. */
  @Override
  public void beforeCommand(ProcessBuilder command) throws InterruptedException {
    try {
      before = FileTimes.of(path);
    } catch (IOException e) {
      // Usually there is no file yet. Any other problem is reported when the result is read.
      return;
    }
    Thread.sleep(before.tick().toMillis());
  }

  @Override
  public Optional<Object> read() {
    FileTimes after;
    try {
      after = FileTimes.of(path);
    } catch (NoSuchFileException e) {
      throw CommandException.usage("the command did not write " + name);
    } catch (IOException e) {
      throw CommandException.usage("cannot read %s: %s".formatted(name, OutputFile.reason(e)));
    }
    if (!after.isRegularFile()) {
      // Reading a pipe would block forever, now that its writer has ended.
      throw CommandException.usage(name + " is not a regular file");
    }
    if (!after.wasWrittenSince(before)) {
      throw CommandException.usage(
          "%s is left over from before the command, which did not write it".formatted(name));
    }
    return Optional.of(
        syntax == Syntax.TEXT
            ? TextSource.read(call, path, name)
            : PayloadSource.ofResult(call, "@" + name).read());
  }
}
