package io.agentsync.cli.health;

import io.agentsync.cli.health.StoryRun.Property;
import io.agentsync.cli.health.StoryRun.Violation;
import io.agentsync.cli.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays random stories of agents that work, fail and are repaired, and checks properties that need
 * no expected text. {@link KnownExceptions} lists where released behavior departs from them.
 *
 * <ol>
 *   <li>The kind of agent does not matter: another kind gets the same verdicts and kinds of mail.
 *   <li>A cleanup or an extra check changes nothing about a working team.
 *   <li>Each mail belongs to a fault, each fault is mailed with its error, and an all-clear follows
 *       the repair.
 *   <li>All outputs agree, and a team's job is completed only if its members have returned.
 *   <li>Each printed command is accepted, and each repair has its documented effect.
 *   <li>No output has a stack trace, an escaped line break or a {@code null}.
 *   <li>Every round and payload on a screen is the one that the story knows.
 * </ol>
 *
 * <p>The first failing story is shrunk, and printed as a situation for {@code
 * health-situations.txt}. To repeat one story, pass its seed, and {@code -Dagentsync.stories=1}.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
class StoriesTest {
  private static final int STORIES = Integer.getInteger("agentsync.stories", TestSize.of(40, 500));

  /** The agents of a story spend much of their time in the pauses between attempts. */
  private static final int AT_A_TIME = 4;

  @TempDir Path directory;

  @Test
  void thePropertiesHoldInEveryStory() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
    try {
      Map<Long, Future<Optional<Violation>>> results = new TreeMap<>();
      LongStream.range(TestSize.SEED, TestSize.SEED + STORIES)
          .forEach(
              seed -> results.put(seed, threads.submit(() -> violation(RandomStory.of(seed)))));
      for (var result : results.entrySet()) {
        Violation found = result.getValue().get().orElse(null);
        if (found != null) {
          results.values().forEach(it -> it.cancel(false));
          throw shrunk(result.getKey(), found);
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private AssertionError shrunk(long seed, Violation found) {
    RandomStory story =
        RandomStory.of(seed)
            .shrink(
                it -> violation(it).filter(other -> other.property == found.property).isPresent());
    return new AssertionError(
        "\n= the story of seed %d\n%s; look\n\n%s"
            .formatted(seed, story, violation(story).orElse(found).getMessage()),
        found);
  }

  Optional<Violation> violation(RandomStory story) {
    try {
      StoryRun first = play(story.setting(), story.steps(), true);
      Plot.Setting other = story.setting().withNextKind();
      StoryRun second = play(other, story.steps(), false);
      for (int i = 0; i < Math.min(first.verdicts.size(), second.verdicts.size()); i++) {
        if (!first.verdicts.get(i).equals(second.verdicts.get(i))) {
          return Optional.of(
              new Violation(
                  Property.KIND,
                  "check %d gives %s, but %s with %s\n  %s\nand:\n  %s"
                      .formatted(
                          i + 1,
                          first.verdicts.get(i),
                          second.verdicts.get(i),
                          other.kind(),
                          first.log,
                          second.log)));
        }
      }
      return Optional.empty();
    } catch (Violation violation) {
      return Optional.of(violation);
    } catch (Exception | AssertionError e) {
      Violation violation = new Violation(Property.OUTCOMES, e.toString());
      violation.initCause(e);
      return Optional.of(violation);
    }
  }

  private StoryRun play(Plot.Setting setting, List<String> steps, boolean allOutputs)
      throws Exception {
    StoryRun run = new StoryRun(setting, Files.createTempDirectory(directory, ""), allOutputs);
    run.play(steps);
    return run;
  }
}
