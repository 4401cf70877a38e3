package io.agentsync.cli.origin;

import io.agentsync.cli.origin.Mention.AtPath;
import io.agentsync.internal.command.ResultReview.Adoption;
import io.agentsync.internal.command.ResultReview.Former;
import io.agentsync.internal.command.ResultReview.Records;
import io.agentsync.internal.origin.JobWork;
import io.agentsync.internal.origin.Sha256;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the results that a batch's previous command has made for the present inputs, for {@code
 * --changed keep-all}. That is the last other command that has any results.
 */
final class PreviousCommand {

  /** How many digits of an origin's input stand for the command. */
  private static final int COMMAND_DIGITS = 8;

  private final StageOrigins now;
  private final Stage.Batch batch;
  private final String command;

  PreviousCommand(StageOrigins now, Stage.Batch batch) {
    this.now = now;
    this.batch = batch;
    this.command =
        Sha256.inBrief(String.join("\0", batch.command()).replace(batch.placeholder(), "\0\0"))
            .substring(0, COMMAND_DIGITS);
  }

  /** Returns what the origin of a result says about its command and its input. */
  String identify(int input) {
    Stage.Input it = batch.inputs().get(input);
    return command + digest(it.text(), it.contents());
  }

  private static String digest(String text, Optional<String> contents) {
    return Sha256.inBrief(contents.orElse("") + "\0" + text);
  }

  /** Returns the results to take over, by the position of their input. */
  Map<Integer, Adoption> adoptions(Records records, JobWork job) {
    Former newest =
        records.former().stream()
            .filter(it -> !commandOf(it).equals(command))
            .max(Comparator.comparingLong(Former::attempt))
            .orElse(null);
    if (newest == null) {
      return Map.of();
    }
    Map<String, Deque<Former>> byInput = new HashMap<>();
    for (Former each : records.former()) {
      boolean known = each.origin().input().isPresent();
      if (commandOf(each).equals(commandOf(newest))
          && (known || each.attempt() == newest.attempt())) {
        byInput.computeIfAbsent(inputOf(each), any -> new ArrayDeque<>()).add(each);
      }
    }
    Map<Integer, Adoption> adopted = new HashMap<>();
    for (int input : records.unanswered()) {
      Former former =
          byInput
              .getOrDefault(identify(input).substring(COMMAND_DIGITS), new ArrayDeque<>())
              .poll();
      if (former != null) {
        originFor(input, former, job)
            .ifPresent(it -> adopted.put(input, new Adoption(former.worker(), it)));
      }
    }
    return adopted;
  }

  private static String commandOf(Former result) {
    return recorded(result).map(it -> it.substring(0, COMMAND_DIGITS)).orElse("");
  }

  /** A name that has been shortened or masked matches no input. */
  private static String inputOf(Former result) {
    return recorded(result)
        .map(it -> it.substring(COMMAND_DIGITS))
        .orElseGet(() -> digest(result.name(), Optional.empty()));
  }

  private static Optional<String> recorded(Former result) {
    return result.origin().input().filter(it -> it.length() > COMMAND_DIGITS);
  }

  /** Accepts the present files, unless one that belongs to the input has changed. */
  private Optional<Origin> originFor(int input, Former former, JobWork job) {
    List<Mention> mentions = now.mentions.of(input).stream().filter(now::counts).toList();
    now.versions.files.readNew(StageOrigins.pathsOf(mentions));
    Map<String, NamedFile> files = new HashMap<>();
    for (Mention mention : mentions) {
      String version = now.versions.of(mention).orElse(null);
      if (version == null) {
        continue;
      }
      Effect effect = mention instanceof AtPath at ? effectOn(at, former, job) : Effect.READ;
      if (effect == Effect.READ
          && mention instanceof AtPath at
          && at.ofInput()
          && former.origin().files().values().stream()
              .noneMatch(it -> it.found().equals(version))) {
        return Optional.empty();
      }
      files.put(mention.key(), new NamedFile(version, version, effect));
    }
    return Optional.of(
        new Origin(now.place, files, Optional.of(identify(input)), true, Optional.empty()));
  }

  /** The words may have moved, so the path decides, unless the result has no recorded work. */
  private static Effect effectOn(AtPath at, Former former, JobWork job) {
    Optional<Effect> effect =
        job.endOf(List.of(former.worker())) == 0
            ? Optional.ofNullable(former.origin().files().get(at.key())).map(NamedFile::effect)
            : job.ownWrites(at.path(), List.of(former.worker()))
                .filter(it -> it.worker().equals(former.worker()))
                .map(it -> it.write().effect())
                .findFirst();
    return effect.orElse(Effect.READ);
  }
}
