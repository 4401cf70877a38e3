package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitTest {

  @TempDir Path directory;
  private TestStore points;
  private Tool tool;

  @BeforeEach
  void open() {
    points = new TestStore(directory);
    tool = Tool.on(directory);
  }

  @AfterEach
  void close() {
    points.close();
  }

  @Test
  void waitReturnsAKnownOutcome() {
    points.completed("p").timedOut("q");
    Ran good = tool.run("wait", "p", "--json");
    assertThat(good.code()).isZero();
    assertThat(good.json().get("outcome").asString()).isEqualTo("COMPLETED");
    assertThat(good.json().get("agent").isNull()).isTrue();
    Ran bad = tool.run("wait", "q");
    assertThat(bad.code()).isEqualTo(1);
    assertThat(bad.out()).contains("TIMED_OUT", "Missing: b");
    // The duration of this call says nothing about the generation.
    assertThat(bad.err()).startsWith("sync-diag: q timed out; missing: b\n");
    assertThat(bad.lines().get(1)).endsWith("TIMED_OUT");
  }

  @Test
  void waitSaysHowOldAKnownOutcomeIs_unlessItsGenerationWasNamed() throws Exception {
    points.completed("p");
    Tool later = tool.at(Instant.now().plus(Duration.ofDays(7)).plusSeconds(1));

    assertThat(later.run("wait", "p").err())
        .contains("p#1 ended 7d ago, before this call", "wait 'p#2'");
    assertThat(later.run("wait", "p#1").err()).isEmpty();
  }

  @Test
  void waitReturnsALaterOutcome() throws Exception {
    points.waiting("p");
    FutureTask<Ran> waiting = new FutureTask<>(() -> tool.run("--wait", "p", "--json"));
    new Thread(waiting).start();
    points.synchronizer().forceCompleteSync("p", "enough");
    Ran ran = waiting.get(30, TimeUnit.SECONDS);
    assertThat(ran.code()).isZero();
    assertThat(ran.json().get("outcome").asString()).isEqualTo("FORCED");
    assertThat(ran.json().propertyNames())
        .containsExactlyElementsOf(tool.run("wait", "p", "--json").json().propertyNames());
  }

  @Test
  void aGenerationThatHasNotBegunIsNotTakenForAnEarlierOne() {
    points.completed("p");
    assertThat(tool.run("wait", "p#2", "--timeout", "50ms").err()).contains("p#2 has not started");
  }

  @Test
  void waitExitsWith6AfterItsTimeout() {
    points.waiting("p");
    Ran ran = tool.run("wait", "p", "--timeout", "50ms");
    assertThat(ran.code()).isEqualTo(6);
    assertThat(ran.out()).contains("still open", "Missing: b");
    assertThat(ran.err()).startsWith("sync-diag: p ").contains("missing: b");
    points.completed("q");
    Ran json = tool.run("wait", "p", "--timeout", "50ms", "--json");
    assertThat(json.json().get("outcome").isNull()).isTrue();
    assertThat(json.json().get("success").asBoolean()).isFalse();
    assertThat(json.json().propertyNames())
        .containsExactlyElementsOf(tool.run("wait", "q", "--json").json().propertyNames());
    assertThat(points.synchronizer().getSyncStatus("p").arrived()).containsExactly("a");
  }

  // The tool checks for the first arrival only once a second.
  @Tag("needs-time")
  @Test
  void withATimeout_waitAlsoWaitsForTheFirstArrival() throws Exception {
    FutureTask<Ran> waiting = new FutureTask<>(() -> tool.run("wait", "p", "--timeout", "1m"));
    Thread thread = new Thread(waiting);
    thread.start();
    while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    points.completed("p");

    assertThat(waiting.get(30, TimeUnit.SECONDS).code()).isZero();
  }

  @Test
  void afterACleanup_waitReturnsTheOutcomeFromTheHistory() {
    points.completed("p").synchronizer().cleanupSyncPoint("p");

    assertThat(tool.run("wait", "p").out()).contains("COMPLETED");
  }

  @Test
  void anUnknownIdExitsWith3() {
    assertThat(tool.run("wait", "p").code()).isEqualTo(3);
    assertThat(tool.run("wait", "p", "--timeout", "0s").code()).isEqualTo(3);
  }
}
