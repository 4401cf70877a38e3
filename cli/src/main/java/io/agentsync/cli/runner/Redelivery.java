package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.text.JsonText;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives the command that makes up for a delivery that has failed. */
public record Redelivery(Invocation call, String id, String worker) {

  public Text withoutResult() {
    return command();
  }

  public Text ofFailure(String reason) {
    return command("--fail=" + reason);
  }

  public Text ofFile(Path file) {
    return command("--payload", "@" + file.toAbsolutePath());
  }

  public Text ofTextFile(Path file) {
    return command("--text-file", file.toAbsolutePath().toString());
  }

  Text ofPipedText() {
    return command("--text-file", "-");
  }

  /** Saves a result that is in no file, because a pipe cannot be read a second time. */
  public Text ofUnsaved(Object result) {
    String json = JsonText.write(result);
    try {
      return ofFile(Files.writeString(TemporaryFiles.forResult(call, ".json"), json));
    } catch (IOException e) {
      return command("--payload=" + json);
    }
  }

  private Text command(String... content) {
    List<String> words = new ArrayList<>(List.of("sync-diag", "deliver", id, "--agent", worker));
    words.addAll(call.scope().arguments());
    words.addAll(List.of(content));
    return Text.of("To deliver it later, run: ", call.withStore(Text.command(words)));
  }
}
