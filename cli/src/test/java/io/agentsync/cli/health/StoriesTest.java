package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.health.ExpectedAlarms.Fault;
import io.agentsync.cli.health.ExpectedAlarms.Kind;
import io.agentsync.cli.health.StoryRun.Property;
import io.agentsync.cli.health.StoryRun.Violation;
import io.agentsync.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;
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
 * <p>{@link Mailbox} has the rules for mails. Stories of a second kind are about a scheduled job
 * that fails now and then, and {@link JobMailbox} has their rules. Those of a third kind are about
 * guests, and {@link GuestStory} and {@link SupervisedGuestStory} have theirs.
 *
 * <p>The first failing story is shrunk, and printed as a situation for {@code
 * health-situations.txt}. To repeat one story, pass its seed, and {@code -Dagentsync.stories=1}.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
class StoriesTest {
  private static final int STORIES_IN_CI = 30;
  private static final int STORIES =
      Integer.getInteger("agentsync.stories", TestSize.of(STORIES_IN_CI, 500));

  /** The agents of a story spend much of their time in the pauses between attempts. */
  private static final int AT_A_TIME = 4;

  @TempDir Path directory;

  @Test
  void thePropertiesHoldInEveryStory() throws Exception {
    playAll(STORIES, seed -> violation(RandomStory.of(seed)), this::shrunk);
  }

  @Test
  void theMailsFollowAJobThatFailsNowAndThen() throws Exception {
    playAll(jobStories(STORIES), seed -> violation(JobStory.of(seed)), this::shrunkJobStory);
  }

  @Test
  void guestsComeAndGo() throws Exception {
    playAll(
        (STORIES + 4) / 5,
        this::violationWithGuests,
        (seed, found) ->
            new AssertionError("\n= the story of seed " + seed + ": " + found.getMessage(), found));
  }

  @Test
  void hungGuestsAreRestartedByASupervisor() throws Exception {
    playAll(
        (STORIES + 14) / 15,
        seed -> violation(seed, SupervisedGuestStory::playHangs),
        (seed, found) ->
            new AssertionError("\n= the story of seed " + seed + ": " + found.getMessage(), found));
  }

  @Test
  void aHealthyWeekWithGuestsRaisesNoAlarm() {
    assertThat(violation(TestSize.SEED, SupervisedGuestStory::playHealthyWeek)).isEmpty();
  }

  private Optional<Violation> violation(long seed, ThrowingConsumer<SupervisedGuestStory> play) {
    SupervisedGuestStory story = null;
    try {
      story = new SupervisedGuestStory(seed, Files.createTempDirectory(directory, ""));
      play.accept(story);
      return Optional.empty();
    } catch (Throwable e) {
      return Optional.of(asViolation(new AssertionError("\n%s\n\n%s".formatted(story, e), e)));
    }
  }

  private Optional<Violation> violationWithGuests(long seed) {
    GuestStory story = null;
    try {
      story = new GuestStory(seed, Files.createTempDirectory(directory, ""));
      story.play();
      return Optional.empty();
    } catch (Exception | AssertionError e) {
      return Optional.of(
          asViolation(new AssertionError("\n%s; look\n\n%s".formatted(story, e), e)));
    }
  }

  /** In this story, a failed agent is cleaned up and restarted, and waits for a stopped one. */
  @Test
  void aRestartAfterACleanupMayBeginANewRun() {
    assertThat(violation(RandomStory.of(1_040_150))).isEmpty();
  }

  /** A change to the steps changes every story, and could leave CI without some kind of fault. */
  @Test
  void theStoriesOfCiHaveEveryKindOfFault() {
    Set<Kind> checked = EnumSet.noneOf(Kind.class);
    boolean cleansUpEarly = false;
    for (long seed = 1; seed <= STORIES_IN_CI; seed++) {
      RandomStory story = RandomStory.of(seed);
      Plot plot = new Plot(story.setting());
      for (String step : story.steps()) {
        plot.take(step);
        List<Fault> faults = plot.alarms().faults(true);
        if (step.matches("look|later.*")) {
          faults.forEach(it -> checked.add(it.kind()));
        }
        cleansUpEarly |=
            step.equals(Plot.ERROR_CLEANUP) && !faults.isEmpty() && !plot.setting.requiresAlive();
      }
    }

    assertThat(checked).containsExactly(Kind.values());
    assertThat(cleansUpEarly).as("a wait is cleaned up while its culprit is down").isTrue();
  }

  @Test
  void theJobsOfCiFailAndSucceedWithFixedAndDatedIds() {
    assertThat(
            LongStream.rangeClosed(1, jobStories(STORIES_IN_CI))
                .mapToObj(seed -> String.join("; ", JobStory.of(seed).steps())))
        .anyMatch(it -> it.matches(".*hourly (fails|throws).* succeeds.* (fails|throws).*"))
        .anyMatch(it -> it.matches(".*hourly-\\d (fails|throws).* succeeds.* (fails|throws).*"));
  }

  /** The stories of a job have fewer ways to differ, so fewer of them are played. */
  private static int jobStories(int stories) {
    return (stories + 2) / 3;
  }

  private static void playAll(
      int count,
      LongFunction<Optional<Violation>> play,
      BiFunction<Long, Violation, AssertionError> shrink)
      throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
    try {
      Map<Long, Future<Optional<Violation>>> results = new TreeMap<>();
      LongStream.range(TestSize.SEED, TestSize.SEED + count)
          .forEach(seed -> results.put(seed, threads.submit(() -> play.apply(seed))));
      for (var result : results.entrySet()) {
        Violation found = result.getValue().get().orElse(null);
        if (found != null) {
          results.values().forEach(it -> it.cancel(false));
          throw shrink.apply(result.getKey(), found);
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private AssertionError shrunk(long seed, Violation found) {
    RandomStory story = RandomStory.of(seed).shrink(it -> isAlike(violation(it), found));
    return failure(seed, story.toString(), violation(story).orElse(found), found);
  }

  private AssertionError shrunkJobStory(long seed, Violation found) {
    JobStory story =
        new JobStory(
            RandomStory.shrink(
                JobStory.of(seed).steps(), it -> isAlike(violation(new JobStory(it)), found)));
    return failure(seed, story.toString(), violation(story).orElse(found), found);
  }

  private static boolean isAlike(Optional<Violation> other, Violation found) {
    return other.isPresent() && other.get().property == found.property;
  }

  private static AssertionError failure(
      long seed, String story, Violation shrunk, Violation found) {
    return new AssertionError(
        "\n= the story of seed %d\n%s; look\n\n%s".formatted(seed, story, shrunk.getMessage()),
        found);
  }

  private Optional<Violation> violation(JobStory story) {
    try {
      story.play(Files.createTempDirectory(directory, ""));
      return Optional.empty();
    } catch (Exception | AssertionError e) {
      return Optional.of(asViolation(e));
    }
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
    } catch (Exception | AssertionError e) {
      return Optional.of(asViolation(e));
    }
  }

  private static Violation asViolation(Throwable failure) {
    if (failure instanceof Violation violation) {
      return violation;
    }
    Violation violation = new Violation(Property.OUTCOMES, failure.toString());
    violation.initCause(failure);
    return violation;
  }

  private StoryRun play(Plot.Setting setting, List<String> steps, boolean allOutputs)
      throws Exception {
    StoryRun run = new StoryRun(setting, Files.createTempDirectory(directory, ""), allOutputs);
    run.play(steps);
    return run;
  }
}
