package io.agentsync.cli.health;

import static io.agentsync.cli.health.RandomStory.pick;

import io.agentsync.cli.health.StoryRun.Property;
import io.agentsync.cli.health.StoryRun.Violation;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A random story of a scheduled job, with a fixed ID or dated ones, that fails, succeeds and is
 * cleaned up. All its failures have the same reason.
 */
record JobStory(List<String> steps) {
  private static final int RUNS = 6;

  /** A first check does not report the past, so one comes before the first failure. */
  private static final List<String> OPENING = List.of("job other succeeds", "look");

  private static final List<String> ENDING =
      List.of("look", "unwatched 2m", "look", Plot.ERROR_CLEANUP, "look", "unwatched 13h", "look");

  static JobStory of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean dated = random.nextBoolean();
    String failure = pick(List.of("fails", "throws"), random);
    double checks = pick(List.of(0.6, 1.0), random);
    List<String> steps = new ArrayList<>();
    for (int run = 1; run <= RUNS; run++) {
      String id = dated ? "hourly-" + run : "hourly";
      boolean fails = random.nextInt(3) > 0;
      steps.add("job %s %s".formatted(id, fails ? failure : "succeeds"));
      if (random.nextDouble() < checks) {
        steps.addAll(List.of("look", "unwatched 2m", "look"));
      }
      if (fails && random.nextBoolean()) {
        steps.add(Plot.ERROR_CLEANUP + pick(List.of("", " --job " + id), random));
        if (random.nextDouble() < checks) {
          steps.add("look");
        }
      }
      steps.add("unwatched " + pick(List.of("10m", "70m", "70m", "5h", "13h"), random));
    }
    return new JobStory(steps);
  }

  /** Plays the story, cleans up what has failed, and waits for the all-clear. */
  void play(Path directory) throws Exception {
    ManualTime time = new ManualTime();
    Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    time.setWall(start);
    JobMailbox mailbox = new JobMailbox();
    StringBuilder log = new StringBuilder();
    try (Site site = new Site(directory, time)) {
      for (String step : Stream.of(OPENING, steps, ENDING).flatMap(List::stream).toList()) {
        log.append(step).append("; ");
        if (!step.equals("look")) {
          site.play(step);
          mailbox.note(step, ChronoUnit.SECONDS.between(start, time.now().wall()));
          continue;
        }
        site.catchUp();
        Tool.Ran cron = site.checker.run("stats", "--check", "--changes");
        long now = ChronoUnit.SECONDS.between(start, time.now().wall());
        List<MailLine> mail = MailLine.of((cron.out() + cron.err()).lines().toList(), now);
        mail.forEach(it -> log.append("\n    ").append(it).append("\n  "));
        require(mailbox.receive(mail, cron.code(), now), log);
      }
      require(mailbox.atTheEnd(), log);
    }
  }

  private static void require(List<String> wrong, CharSequence log) {
    if (!wrong.isEmpty()) {
      throw new Violation(Property.MAILBOX, wrong + "\n  " + log);
    }
  }

  /** Returns the story as the lines of a situation in the table. */
  @Override
  public String toString() {
    return "  %s\n  %s".formatted(String.join("; ", OPENING), String.join("; ", steps));
  }
}
