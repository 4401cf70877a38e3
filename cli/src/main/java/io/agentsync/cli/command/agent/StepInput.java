package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.runner.CommandRun;
import io.agentsync.cli.runner.TemporaryFiles;
import io.agentsync.internal.origin.Sha256;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the result of a step depends on: its command line, and any standard input. */
final class StepInput implements AutoCloseable {

  private final Invocation call;
  private final List<String> command;
  private final List<String> words;
  private Optional<File> spool = Optional.empty();
  private String digest = "";

  StepInput(Invocation call, List<String> command) {
    this.call = call;
    this.command = command;
    this.words = TypedArguments.identifying(command);
  }

  /** Copies standard input to a private file, because its digest is needed before the command. */
  void readStdin() {
    if (call.inputIsTerminal()) {
      call.messages()
          .printProgress("Reading the step's input from the terminal. End it with Ctrl-D.");
    }
    try {
      Path file = TemporaryFiles.forInput(call);
      spool = Optional.of(file.toFile());
      file.toFile().deleteOnExit();
      MessageDigest sha = Sha256.create();
      try (OutputStream out = new DigestOutputStream(Files.newOutputStream(file), sha)) {
        call.input().transferTo(out);
      }
      digest = HexFormat.of().formatHex(sha.digest());
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.STORE,
          "cannot copy standard input to a temporary file: %s. The command was not run."
              .formatted(OutputFile.reason(e)));
    }
  }

  /** Returns texts that are equal only for equal inputs. */
  List<String> texts() {
    return texts(digest, words);
  }

  /** Like the other form, for the digest of any standard input, and the words of any command. */
  static List<String> texts(String digest, List<String> words) {
    return Stream.concat(Stream.of(digest), words.stream()).toList();
  }

  /** Returns the texts of earlier releases, which depended on the locale. */
  List<String> formerTexts() {
    return texts(digest, TypedArguments.inThisLocale(command));
  }

  List<String> command() {
    return command;
  }

  /** Prepares the command, which can read nothing but this input from its standard input. */
  ProcessBuilder builder() {
    return CommandRun.builder(call, command, false)
        .redirectInput(spool.orElseGet(() -> new File("/dev/null")));
  }

  @Override
  public void close() {
    spool.ifPresent(File::delete);
  }
}
