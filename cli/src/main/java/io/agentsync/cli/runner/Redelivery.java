package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.text.JsonText;
import io.agentsync.model.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives the command that makes up for a delivery that has failed. */
public record Redelivery(Invocation call, String id, String worker) {

  public String withoutResult() {
    return command("");
  }

  public String ofFailure(String reason) {
    return command(" --fail=" + ShellWord.of(reason));
  }

  public String ofFile(Path file) {
    return command(" --payload " + ShellWord.of("@" + file.toAbsolutePath()));
  }

  public String ofTextFile(Path file) {
    return command(" --text-file " + ShellWord.of(file.toAbsolutePath().toString()));
  }

  String ofPipedText() {
    return command(" --text-file -");
  }

  /** Saves a result that is in no file, because a pipe cannot be read a second time. */
  public String ofUnsaved(Object result) {
    String json = JsonText.write(result);
    try {
      return ofFile(Files.writeString(TemporaryFiles.forResult(call, ".json"), json));
    } catch (IOException e) {
      return command(" --payload=" + ShellWord.of(json));
    }
  }

  private String command(String content) {
    return "To deliver it later, run: "
        + call.command(call.scope(), "deliver", id, "--agent", worker).toString()
        + content;
  }
}
