package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.runner.CommandResult;
import io.agentsync.cli.runner.Redelivery;
import io.agentsync.cli.runner.TextSource;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The file to which the command of {@code exec} writes its result. A file from before the command
 * is recognized by its attributes, so it is neither changed nor compared with any clock.
 */
final class ResultFile implements CommandResult {

  enum Syntax {
    JSON,
    TEXT
  }

  /** Longer than a tick of the kernel's clock, with which it stamps files. */
  private static final long FINE_TICK_MILLIS = 25;

  /** File systems that store no fractions of a second count in steps of up to two seconds. */
  private static final long COARSE_TICK_MILLIS = 2_100;

  private final Invocation call;
  private final String name;
  private final Path path;
  private final Syntax syntax;
  private Map<String, Object> before = Map.of();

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
      before = attributes();
    } catch (IOException e) {
      // Usually there is no file yet. Any other problem is reported when the result is read.
      return;
    }
    boolean coarse =
        before.get("ctime") instanceof FileTime at
            && at.to(TimeUnit.NANOSECONDS) % 1_000_000_000 == 0;
    Thread.sleep(coarse ? COARSE_TICK_MILLIS : FINE_TICK_MILLIS);
  }

  @Override
  public Optional<Object> read() {
    Map<String, Object> after;
    try {
      after = attributes();
    } catch (NoSuchFileException e) {
      throw CommandException.usage("the command did not write " + name);
    } catch (IOException e) {
      throw CommandException.usage("cannot read %s: %s".formatted(name, OutputFile.reason(e)));
    }
    if (!Objects.equals(after.get("isRegularFile"), true)) {
      // Reading a pipe would block forever, now that its writer has ended.
      throw CommandException.usage(name + " is not a regular file");
    }
    if (isLeftOver(after)) {
      throw CommandException.usage(
          "%s is left over from before the command, which did not write it".formatted(name));
    }
    return Optional.of(
        syntax == Syntax.TEXT
            ? TextSource.read(call, path, name)
            : PayloadSource.ofResult(call, "@" + name).read());
  }

  /** Only ctime reveals a copy that preserves times, but chmod, chown and ln change it too. */
  private boolean isLeftOver(Map<String, Object> after) {
    return same(after, "fileKey", "size", "lastModifiedTime")
        && (same(after, "ctime") || !same(after, "mode", "uid", "gid", "nlink"));
  }

  private boolean same(Map<String, Object> after, String... attributes) {
    return Stream.of(attributes).allMatch(it -> Objects.equals(before.get(it), after.get(it)));
  }

  private Map<String, Object> attributes() throws IOException {
    boolean unix = path.getFileSystem().supportedFileAttributeViews().contains("unix");
    return Files.readAttributes(
        path,
        unix ? "unix:fileKey,size,lastModifiedTime,isRegularFile,ctime,mode,uid,gid,nlink" : "*");
  }
}
