package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays the crontabs of the guides against a team and a nightly job, each in a store of its own,
 * with deployments and with faults from {@code health-situations.txt}. A <i>tick</i> is ten
 * minutes.
 */
@Timeout(3600)
class MonthOfMailsTest {

  private static final long SEED = TestSize.SEED;
  private static final int HOUR = 6;
  private static final int DAY = 24 * HOUR;

  /** The all-clear for a problem that has come back is delayed by an hour. */
  private static final int AFTERMATH = HOUR + 2;

  /**
   * A kind of fault, with its steps as in the table.
   *
   * @param countsAfter how many ticks it takes to count
   * @param meanwhile the steps of each further tick
   */
  private record Kind(String name, int countsAfter, String begin, String meanwhile, String end) {}

  private static final List<Kind> OF_TEAM =
      List.of(
          new Kind("death", 0, "scorer dies", "crawler,publisher arrives", "scorer starts"),
          new Kind(
              "crash loop",
              0,
              "crawler,publisher arrives; scorer throws bad-record",
              "scorer starts; scorer throws bad-record",
              "scorer starts"),
          new Kind(
              "deadlock",
              0,
              "scorer deadlocks",
              "crawler,publisher arrives",
              "scorer dies; scorer starts"),
          new Kind("hang", 3, "scorer announces 1m; crawler,publisher arrives", "", ""),
          new Kind("hang of all", 4, "all announces 1m", "", ""),
          new Kind(
              "forgotten member", 1, "scorer stops", "crawler,publisher arrives", "scorer starts"),
          new Kind("full disk", 0, "crawler arrives; disk full", "", "disk ok"));

  private record Fault(String name, int begin, int counts, int end) {}

  private record Mail(int tick, String text) {}

  @TempDir Path directory;
  private final Random random = new Random(SEED);
  private final ManualTime time = new ManualTime();

  @Tag("needs-time")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyFaultsAreMailed(boolean withFaults) throws Exception {
    int days = TestSize.of(withFaults ? 3 : 1, 30);
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    try (Cron team = new Cron("docs/teams.md", "team");
        Cron jobs = new Cron("docs/monitoring.md", "jobs")) {
      team.play("all starts; work");
      jobs.play("job digest succeeds");
      int last = days * DAY;
      int nextFault = withFaults ? HOUR : last;
      int faultEnds = -1;
      Kind kind = OF_TEAM.get(0);
      List<Kind> kinds = new ArrayList<>();
      for (int tick = 1; tick <= last; tick++) {
        if (tick == nextFault && tick < last - 4 * HOUR) {
          if (kinds.isEmpty()) {
            kinds.addAll(OF_TEAM);
            Collections.shuffle(kinds, random);
          }
          kind = kinds.remove(0);
          // The team's timeout is an hour, and no attempt can follow it while the disk is full.
          int length =
              kind.end().equals("disk ok") ? 4 : kind.countsAfter() + 2 + random.nextInt(HOUR);
          faultEnds = tick + length;
          nextFault = faultEnds + 2 * AFTERMATH + random.nextInt(days * 4);
          team.faults.add(new Fault(kind.name(), tick, tick + kind.countsAfter(), faultEnds));
          team.play(kind.begin());
        } else if (tick < faultEnds) {
          team.play(kind.meanwhile());
        } else {
          team.play(tick == faultEnds ? kind.end() : "");
          workOrDeploy(team, tick);
        }
        if (tick % DAY == 5 * HOUR) {
          night(jobs, tick, withFaults && tick < last - DAY);
        }
        team.tick(tick, tick % HOUR == 0);
        jobs.tick(tick, tick % DAY == 4 * HOUR);
        time.advance(Duration.ofMinutes(10));
      }

      assertThat(team.faults.size() >= OF_TEAM.size() && !jobs.faults.isEmpty())
          .isEqualTo(withFaults);
      team.verify();
      jobs.verify();
    }
  }

  /** Cron also runs in the middle of each deployment. */
  private void workOrDeploy(Cron team, int tick) throws Exception {
    team.play("work");
    if (random.nextInt(DAY / 2) == 0) {
      for (String member : Site.TEAM) {
        team.play(member + " stops");
        time.advance(Duration.ofSeconds(20));
        team.tick(tick, false);
        team.play(member + " starts");
      }
    }
  }

  /** The first night is a bad one, and no two in a row are. */
  private void night(Cron jobs, int tick, boolean mayFail) throws Exception {
    boolean afterGoodNight = jobs.faults.stream().allMatch(it -> it.end() < tick);
    if (mayFail && afterGoodNight && (jobs.faults.isEmpty() || random.nextInt(4) == 0)) {
      jobs.faults.add(new Fault("bad night", tick, tick, tick + DAY));
      jobs.play(random.nextBoolean() ? "job digest fails" : "job digest throws");
    } else {
      jobs.play("job digest succeeds");
    }
  }

  /** A store with the cron lines of one guide. */
  private final class Cron implements AutoCloseable {
    final List<Fault> faults = new ArrayList<>();
    private final List<Mail> mails = new ArrayList<>();
    private final Site site;
    private final String[] check;
    private final String[] cleanup;

    Cron(String guide, String name) throws IOException {
      site = new Site(directory.resolve(name), time);
      check = line(guide, "stats");
      cleanup = line(guide, "cleanup");
    }

    private static String[] line(String guide, String subcommand) throws IOException {
      return Page.of(guide).blocks("crontab").stream()
          .flatMap(it -> it.lines().stream())
          .filter(it -> it.contains("sync-diag " + subcommand))
          .map(it -> it.substring(it.indexOf(subcommand)).split(" ", -1))
          .findFirst()
          .orElseThrow();
    }

    void play(String steps) throws Exception {
      for (String step : steps.split("; ", -1)) {
        if (!step.isEmpty()) {
          site.play(step);
        }
      }
    }

    void tick(int tick, boolean withCleanup) throws Exception {
      site.catchUp();
      if (withCleanup && !site.isDiskFull()) {
        mail(tick, site.tool.run(cleanup));
      }
      mail(tick, site.checker.run(check));
    }

    private void mail(int tick, Tool.Ran ran) {
      if (!(ran.out() + ran.err()).isEmpty()) {
        mails.add(new Mail(tick, ran.out() + ran.err()));
      }
    }

    void verify() {
      List<Mail> unexplained = new ArrayList<>(mails);
      for (Fault fault : faults) {
        List<Mail> own =
            mails.stream()
                .filter(it -> it.tick() >= fault.begin() && it.tick() <= fault.end() + AFTERMATH)
                .toList();
        unexplained.removeAll(own);
        assertThat(
                own.stream()
                    .map(it -> HealthSituationsTest.kinds(it.text()))
                    .collect(Collectors.joining(", ")))
            .as("seed %d, %s: %s", SEED, fault, own)
            // A wait that times out just before the repair shares its mail with the all-clear.
            .matches("New, (Worse, |Worse\\+)?Resolved");
        assertThat(own.get(0).tick())
            .as("%s: %s", fault, own)
            .isLessThanOrEqualTo(fault.counts() + 1);
        assertThat(own.get(own.size() - 1).tick())
            .as("%s: %s", fault, own)
            .isGreaterThanOrEqualTo(fault.end());
      }
      assertThat(unexplained).as("seed %d, mails without a fault", SEED).isEmpty();
    }

    @Override
    public void close() throws Exception {
      site.close();
    }
  }
}
