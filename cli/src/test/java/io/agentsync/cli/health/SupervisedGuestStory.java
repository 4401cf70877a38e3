package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random story of a guest that a supervisor restarts whenever it ends. After each step, Nagios
 * and the mail have to say what the monitoring guide does. An instance plays one story.
 */
final class SupervisedGuestStory {
  private static final int STEPS = 14;
  private static final String GUEST = "ann";

  private final SplittableRandom random;
  private final Site site;
  private final boolean inJob;
  private final List<String> steps = new ArrayList<>();
  private int completed;
  private Instant lastDrop = Instant.MIN;
  private int dropsInARow;

  /** The worst exit code of Nagios in this outage; 0 if there is none. */
  private int reported;

  SupervisedGuestStory(long seed, Path directory) {
    ManualTime time = new ManualTime();
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    this.random = new SplittableRandom(seed);
    this.site = new Site(directory, time);
    this.inJob = seed % 2 == 0;
  }

  /** The guest often hangs, at any pace. */
  void playHangs() throws Exception {
    try (site) {
      begin();
      for (int i = 0; i < STEPS; i++) {
        if (site.agent(GUEST).isGuest() && random.nextInt(10) < 6) {
          hang();
        } else {
          work();
        }
        if (random.nextInt(4) == 0) {
          pause(RandomStory.pick(List.of("2m", "70m"), random));
        }
        check();
      }
    }
  }

  /** Once a day, the guest ends cleanly. */
  void playHealthyWeek() throws Exception {
    try (site) {
      begin();
      for (int i = 0; i < 7; i++) {
        while (!site.agent(GUEST).isGuest()) {
          work();
        }
        take(GUEST + " " + List.of("leaves", "stops", "returns").get(i % 3));
        work();
        take(GUEST + " applies");
        check();
        pause("24h");
        check();
      }
    }
  }

  private void begin() throws Exception {
    take("as " + RandomStory.pick(List.of("classes", "blocks", "commands"), random));
    if (inJob) {
      take("in job " + Plot.JOB);
    }
    take("all starts");
    work();
    work();
    take(GUEST + " applies");
  }

  private void hang() throws Exception {
    take(GUEST + " hangs");
    completed++;
    lastDrop = site.time.now().wall();
    dropsInARow++;
    if (random.nextBoolean()) {
      check();
    }
    take(GUEST + " applies");
  }

  private void work() throws Exception {
    boolean takesPart = site.running().contains(GUEST) && site.agent(GUEST).isGuest();
    take("work");
    if (++completed % Site.PHASES.size() == 0 && takesPart) {
      dropsInARow = 0;
    }
  }

  private void pause(String time) throws Exception {
    check();
    take("publisher announces 2d");
    take("unwatched " + time);
    if (random.nextBoolean()) {
      take("sync-diag cleanup -q --older-than=0s");
    }
  }

  private void check() throws Exception {
    steps.add("look");
    site.catchUp();
    boolean isRecent = lastDrop.isAfter(site.time.now().wall().minus(Duration.ofHours(1)));
    int code = !isRecent ? 0 : dropsInARow >= 3 ? 2 : 1;
    String mail = "";
    if (code > reported) {
      mail = reported == 0 ? "New" : "Worse";
      reported = code;
    } else if (code == 0 && dropsInARow == 0 && reported > 0) {
      mail = "Resolved";
      reported = 0;
    }
    Tool.Ran nagios = site.checker.run("stats", "-o", "nagios");
    assertThat(nagios.code()).as(nagios.out()).isEqualTo(code);
    Tool.Ran cron = site.checker.run("stats", "--check", "--changes");
    assertThat(HealthSituationsTest.kinds(cron.out() + cron.err())).as("%s", cron).isEqualTo(mail);
  }

  private void take(String step) throws Exception {
    steps.add(step);
    site.play(step);
  }

  /** Returns the steps so far, as a situation for the table. */
  @Override
  public String toString() {
    return "  " + String.join("; ", steps);
  }
}
