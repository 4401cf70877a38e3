package io.agentsync.model.report;

import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A worker's command that was making no progress when it was stopped.
 *
 * @param since when it last made progress
 * @param blocked the process that best explains the pause, if the sample says what it was doing
 */
public record QuietCommand(
    String worker, Instant since, Instant stoppedAt, Optional<Blocked> blocked) {

  private static final int MOST_NAMED = 3;

  /**
   * Returns a clause for each of the commands that had been quiet longest, and one for the rest.
   *
   * @param names what to call a worker
   */
  public static List<Text> describe(
      Collection<QuietCommand> commands, Function<String, Text> names) {
    List<Text> clauses = new ArrayList<>();
    commands.stream()
        .sorted(Comparator.comparing(QuietCommand::since).thenComparing(QuietCommand::worker))
        .limit(MOST_NAMED)
        .forEach(it -> clauses.add(Text.of(names.apply(it.worker), it.pause())));
    if (commands.size() > MOST_NAMED) {
      clauses.add(
          Text.of(Phrases.count(commands.size() - MOST_NAMED, "more command"), " had been quiet"));
    }
    return clauses;
  }

  private Text pause() {
    return Text.of(
        " had been quiet for " + Phrases.time(Duration.between(since, stoppedAt)),
        blocked
            .map(it -> Text.of(": ", Text.quote(it.program() + " was " + it.detail())))
            .orElse(Text.EMPTY));
  }
}
