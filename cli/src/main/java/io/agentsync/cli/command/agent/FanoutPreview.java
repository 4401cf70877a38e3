package io.agentsync.cli.command.agent;

import io.agentsync.admin.BatchPreview;
import io.agentsync.admin.JobAdmin;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.text.Pieces;
import io.agentsync.model.text.ShellWord;
import java.util.List;
import java.util.stream.Collectors;

/** Shows what a run of {@code fanout} would start, and changes nothing. */
record FanoutPreview(
    Invocation call, FanoutRun.Settings settings, List<FanoutInput> inputs, StageOrigins origins) {

  void print() {
    JobAdmin job = call.admin().job();
    job.cancellation()
        .ifPresent(canceled -> {
          throw FanoutRun.refusal(canceled);
        });
    BatchPreview preview = job.previewBatch(settings.plan(inputs), origins);
    if (inputs.isEmpty() || !preview.toRun().isEmpty()) {
      settings.printNotes(call);
    }
    call.answers()
        .writeResults(
            Pieces.ofLines(
                preview.toRun().stream().map(inputs::get).map(FanoutPreview::forShell).toList()));
    call.messages()
        .printWrapped(
            "sync-diag: %s: %d stored, %d would run%s"
                .formatted(
                    settings.id(),
                    preview.stored(),
                    preview.toRun().size(),
                    preview.blocked().map(FanoutPreview::why).orElse("")));
    if (call.resumedSince().isPresent()) {
      call.messages()
          .printWrapped(
              "sync-diag: only %s is a dry run. Any later stages of this script will run for real, and may get this list of commands as their input. To preview a batch safely, run its line by itself, with --job %s."
                  .formatted(settings.id(), ShellWord.of(call.jobFor("fanout"))));
    }
  }

  private static String why(BatchPreview.Block block) {
    return switch (block) {
      case ENDED_BY_OPERATOR ->
          ", because an operator has ended this batch. To undo that, use reopen.";
      case FULL -> ", because the store has no room for more results of this batch.";
    };
  }

  private static String forShell(FanoutInput input) {
    String command =
        input.words().stream().map(FanoutPreview::quoted).collect(Collectors.joining(" "));
    // Without a redirection, a command in a piped script would read the rest of the script.
    return input.stdin().equals(FanoutInput.NO_INPUT)
        ? command + " </dev/null"
        : command + " < " + quoted(input.text());
  }

  /**
   * A shell drops the line breaks at the end of an escaped word, so those are written as they are.
   */
  private static String quoted(String word) {
    int end = word.length();
    while (end > 0 && word.charAt(end - 1) == '\n') {
      end--;
    }
    return ShellWord.of(word.substring(0, end))
        + (end == word.length() ? "" : "'" + word.substring(end) + "'");
  }
}
