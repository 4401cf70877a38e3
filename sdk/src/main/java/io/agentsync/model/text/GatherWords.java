package io.agentsync.model.text;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncResult;
import io.agentsync.model.WorkerFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sentences of a {@link GatherStatus} that name agents, with their parts, for which that record
 * has no room. Its other sentences are quoted.
 *
 * @param excuses the reason for an end without excused workers
 * @param failures the messages that the diagnosis has written about lost and missing workers
 */
public record GatherWords(Optional<Text> excuses, Map<String, Text> failures) {

  public static final GatherWords NONE = new GatherWords(Optional.empty(), Map.of());

  // These keep a message readable when hundreds of workers fail.
  private static final int MOST_WORKERS = 10;
  private static final int LONGEST_REASON = 500;

  /** Returns the reason for the end of the gather. */
  public Text reason(String stored) {
    return excuses.orElseGet(() -> Text.quote(stored));
  }

  /** Returns why a worker has no result, on one line. */
  public Text failure(String worker, WorkerFailure failure) {
    Text explained = failure.cause().isPresent() ? failures.get(worker) : null;
    return explained == null ? Text.quote(failure.message().replaceAll("\\R\\s*", " ")) : explained;
  }

  /** Returns the message of the exception for an unsuccessful gather, without its advice. */
  public Text describe(Gathered<?> gathered) {
    SyncResult result = gathered.result();
    if (gathered.canceled()) {
      return Text.format(
          "The gather \"%s\" ended with ABORTED: %s.",
          result.syncId(), Text.quote(result.cause().orElseThrow().message()));
    }
    List<CharSequence> lines = new ArrayList<>();
    lines.add(
        Text.format(
            "The gather \"%s\" %s%s.",
            result.syncId(),
            result.success() ? "has results that cannot be read" : "ended with " + result.outcome(),
            result.reason().map(it -> Text.of(": ", reason(it))).orElse(Text.EMPTY)));
    Map<String, WorkerFailure> all = WorkerFailure.worstFirst(gathered.failures());
    for (Map.Entry<String, WorkerFailure> each :
        all.entrySet().stream().limit(MOST_WORKERS).toList()) {
      String worker = each.getKey();
      lines.add(
          Text.format("  %s: %s", Text.agent(worker), brief(failure(worker, each.getValue()))));
      List<String> frames = gathered.errorDetails().getOrDefault(worker, ErrorDetail.NONE).frames();
      if (!frames.isEmpty()) {
        lines.add(Text.of("    at ", Text.quote(frames.get(0))));
      }
    }
    if (all.size() > MOST_WORKERS) {
      lines.add("  and %d more".formatted(all.size() - MOST_WORKERS));
    }
    if (!gathered.status().unexpected().isEmpty()) {
      Text names = Text.agents(gathered.status().unexpected(), Phrases::list);
      lines.add(Text.of("Delivered, but not asked for: ", brief(names)));
    }
    lines.addAll(gathered.warnings());
    return Text.join("\n", lines);
  }

  private static Text brief(Text text) {
    return text.shortened(it -> FreeText.truncate(it, LONGEST_REASON));
  }
}
