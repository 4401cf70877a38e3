package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.TestHome;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Moment;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the crontab of the monitoring page as cron would: with {@code /bin/sh}, and with only the
 * variables that the crontab sets. Whatever a job prints would be sent as an email.
 */
@Tag("needs-time")
class CrontabTest {

  private static final String INSTALLED = "/home/agents/.local";
  private static final String SHARED = "/srv/agents/shared-state";

  @TempDir Path directory;
  private Path store;
  private Path installed;

  @BeforeEach
  void install() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "needs a shell");
    assumeTrue(
        Checkout.javaIsFoundByItself(), "needs a Java where the launcher looks for one under cron");
    store = directory.resolve("store");
    installed = directory.resolve("installed");
    // This is the layout that scripts/install creates.
    Path tool = installed.resolve("lib/sync-diag");
    Path launcher = Files.createDirectories(tool.resolve("bin")).resolve("sync-diag");
    Checkout.makeExecutable(Files.copy(Page.ROOT.resolve("scripts/sync-diag"), launcher));
    Checkout.putJar(Files.createDirectories(tool.resolve("lib")).resolve("sync-diag.jar"));
    Path bin = Files.createDirectories(installed.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("sync-diag"), launcher);
  }

  @Test
  void aHealthyStoreCausesNoMail_andOldSyncPointsAreRemoved() throws Exception {
    endedBefore(Duration.ofDays(8), "old");
    try (TestStore points = new TestStore(store)) {
      points.completed("fresh");
      points.waiting("open");
      assertThat(mails()).isEmpty();
      assertThat(points.synchronizer().syncPointIds()).containsExactly("fresh", "open");
    }
  }

  @Test
  void anUnhealthyStoreIsMailedOnceWithTheCause() throws Exception {
    try (TestStore points = new TestStore(store)) {
      points.completed("fresh").timedOut("deploy");
      assertThat(mails())
          .singleElement()
          .asString()
          .startsWith("Store: " + store + "\nNew: sync point deploy: b ")
          .endsWith("sync-diag --store " + store + " diagnose deploy\n")
          .as("a mail without any locale")
          .matches("\\p{ASCII}*");
      assertThat(mails()).isEmpty();
    }
  }

  @Test
  void aMissingStoreCausesOneMail() throws Exception {
    assertThat(mails()).singleElement().asString().contains("no store at " + store);
    assertThat(mails()).isEmpty();
    assertThat(store).doesNotExist();
  }

  @Test
  void aFailedNightKeepsTheLastOverview() throws Exception {
    night("echo good");
    night("echo half; exit 1");

    assertThat(directory.resolve("overview.txt")).hasContent("good");
  }

  @Test
  void aNightOnWhichAllInputsHaveChangedCausesNoMail() throws Exception {
    assertThat(night("echo a | sync-diag fanout f -- echo")).isEmpty();
    assertThat(night("echo b | sync-diag fanout f -- echo")).isEmpty();
  }

  @Test
  void aJobThatHasNotRunForADayIsMailed_untilItRunsAgain() throws Exception {
    Moment then = new Moment(Instant.now().minus(Duration.ofHours(28)), Optional.empty(), 0);
    Tool.on(store).by(() -> then).run("step", "s", "--job", "digest", "--", "echo", "a");
    assertThat(mails("jobs"))
        .containsExactly(
            "Job digest has not run in the last 24 hours, or its latest run did not complete.\n");

    night("sync-diag step s -- echo a");
    assertThat(mails("jobs")).as("after a run that only replays").isEmpty();
  }

  private List<String> night(String script) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("digest.sh"), script + "\n");
    return mails("resume");
  }

  /** Runs the check and the cleanup of the crontab once, and returns what cron would mail. */
  private List<String> mails() throws IOException, InterruptedException {
    return mails("stats", "cleanup");
  }

  private List<String> mails(String... subcommands) throws IOException, InterruptedException {
    // Cron would end a command at a percent sign.
    String wanted = "([0-9*/]+ ){5} sync-diag (" + String.join("|", subcommands) + ") [^%]+";
    List<String> crontab = Page.of("docs/monitoring.md").blocks("crontab").get(0).lines();
    List<String> environment = new ArrayList<>(List.of("env", "-i", "LOGNAME=agents", "LANG=C"));
    environment.addAll(TestHome.assignments(directory));
    crontab.stream()
        .filter(line -> line.matches("[A-Z_]+=.*"))
        .map(line -> line.replace(INSTALLED, installed.toString()))
        .map(line -> line.replace(SHARED, store.toString()))
        .forEach(environment::add);
    List<String> jobs = crontab.stream().filter(line -> line.matches(wanted)).toList();
    assertThat(jobs).hasSameSizeAs(subcommands);
    List<String> mails = new ArrayList<>();
    for (String job : jobs) {
      List<String> words = new ArrayList<>(environment);
      words.addAll(List.of("/bin/sh", "-c", job.substring(job.indexOf("  ")).strip()));
      Process process =
          new ProcessBuilder(words)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectInput(new File("/dev/null"))
              .start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.waitFor();
      if (!text.isEmpty()) {
        mails.add(text);
      }
    }
    return mails;
  }

  private void endedBefore(Duration age, String id) {
    Moment then = new Moment(Instant.now().minus(age), Optional.empty(), 0);
    try (AgentSynchronizer synchronizer =
        AgentSynchronizer.builder().store(store).time(() -> then).build()) {
      synchronizer.joinOrCreateSyncPoint(id, "a", Set.of("a")).join();
    }
  }
}
