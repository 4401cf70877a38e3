package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.internal.command.CommandFailure;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** One input of {@code fanout}, and the command that is run for it. */
sealed interface FanoutInput {

  File NO_INPUT = new File("/dev/null");

  /** Returns the input as the user wrote it. */
  String text();

  /** Returns the program and its final arguments. */
  List<String> words();

  /**
   * Returns what the result depends on. It is part of the worker's name, and so a stored format.
   */
  List<String> identity();

  File stdin();

  /**
   * Checks that the input is still what {@link #identity} says, and returns when it was modified.
   */
  Optional<FileTime> requireUnchanged() throws CommandFailure;

  /** A line, or with {@code -0} an item, of standard input. */
  record Line(String text, CommandTemplate command) implements FanoutInput {

    @Override
    public List<String> words() {
      List<String> words = new ArrayList<>(command.with(text));
      if (!command.hasPlaceholder()) {
        words.add(text);
      }
      return words;
    }

    @Override
    public List<String> identity() {
      return StepInput.texts("", words());
    }

    @Override
    public File stdin() {
      return NO_INPUT;
    }

    @Override
    public Optional<FileTime> requireUnchanged() {
      return Optional.empty();
    }
  }

  /**
   * A file of {@code --files}, with the digest of its contents when the batch began.
   *
   * @param asStdin whether the file is also the command's standard input
   */
  record InFile(String text, CommandTemplate command, Path path, String digest, boolean asStdin)
      implements FanoutInput {

    /**
     * Reads a file.
     *
     * @throws CommandException if it cannot be an input
     */
    static InFile read(String name, CommandTemplate command, Path directory, boolean asStdin) {
      Path path = directory.resolve(name);
      if (name.isEmpty() || !Files.exists(path)) {
        throw refusal(name, "does not exist; check the name, and the current directory");
      }
      if (!Files.isRegularFile(path)) {
        throw refusal(
            name,
            Files.isDirectory(path)
                ? "is a directory; name the files in it, for example with /*.txt"
                : "is not a regular file; save its contents in a file first");
      }
      try {
        return new InFile(name, command, path, digestOf(path), asStdin);
      } catch (IOException e) {
        String reason = Files.isReadable(path) ? OutputFile.reason(e) : "permission denied";
        throw refusal(name, "cannot be read: " + reason);
      }
    }

    private static CommandException refusal(String name, String problem) {
      return CommandException.usage(
          "the input \"%s\" %s. No command was run.".formatted(name, problem));
    }

    private static String digestOf(Path path) throws IOException {
      MessageDigest sha = StepInput.sha256();
      try (InputStream in = new DigestInputStream(new FileInputStream(path.toFile()), sha)) {
        in.transferTo(OutputStream.nullOutputStream());
      }
      return HexFormat.of().formatHex(sha.digest());
    }

    @Override
    public List<String> words() {
      return command.with(text);
    }

    @Override
    public List<String> identity() {
      return StepInput.texts(asStdin ? digest : "without stdin " + digest, words());
    }

    @Override
    public File stdin() {
      return asStdin ? path.toFile() : NO_INPUT;
    }

    @Override
    public Optional<FileTime> requireUnchanged() throws CommandFailure {
      try {
        FileTime modified = Files.getLastModifiedTime(path);
        if (digestOf(path).equals(digest)) {
          return Optional.of(modified);
        }
      } catch (IOException e) {
        throw new CommandFailure("its file could no longer be read");
      }
      throw new CommandFailure("its file was changed while the batch was running");
    }
  }
}
