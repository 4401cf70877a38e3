package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.SyncState;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the arrival of ann, who was killed while she was waiting. */
@Timeout(60)
@Tag("needs-time")
class DeadArrivalsTest {

  @TempDir Path store;

  private Ran run(String line) {
    return Tool.on(store).run(line.split(" ", -1));
  }

  private void killAnn(String options) throws Exception {
    String line = "sync p --agent ann --timeout 10m --payload 1 " + options;
    Process ann =
        new ProcessBuilder(Tool.command(store, line.split(" ", -1)))
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    try {
      while (!run("list").out().contains(" 1/")) {
        assertThat(ann.isAlive()).isTrue();
        Thread.sleep(50);
      }
    } finally {
      ann.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --run r", " --job j"})
  void sp26_aLaterCallWaitsForHer(String scope) throws Exception {
    killAnn("--with bob" + scope);

    Ran bob = run("sync p --agent bob --with ann --timeout 2s" + scope);

    assertThat(bob.err()).contains("timed out", "ann died while waiting at p");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--at-least 2", "--quorum 2"})
  void sp26_sheDoesNotCountToward(String enough) throws Exception {
    killAnn("--with bob,cy " + enough);

    assertThat(run("sync p --agent bob --with ann,cy --timeout 1s " + enough).out())
        .contains("TIMED_OUT", "Arrived: bob");
  }

  @Test
  void sp26_anArrivalThatDoesNotWaitWithdrawsHerToo() throws Exception {
    killAnn("--with bob");

    assertThat(run("arrive p --agent bob --json").json().at("/missing").toString())
        .isEqualTo("[\"ann\"]");
  }

  @Test
  void sp26_theNextCallMayBringAnotherList() throws Exception {
    killAnn("--with bbo");

    assertThat(run("sync p --agent bob --with bob").code()).isZero();
  }

  @Test
  void sp26_aDeclarationMayBringAnotherList() throws Exception {
    killAnn("--with bbo");

    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString())) {
      assertThat(sync.createSyncPoint("p", Set.of("ann", "bob")).required()).contains("bob");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"force p", "excuse p bob", "force p --dry-run", "excuse p bob --dry-run"})
  void sp26_aRepairDoesNotPassOnHerArrival(String repair) throws Exception {
    killAnn("--with bob");

    assertThat(run(repair + " --json").out())
        .contains("ABORTED")
        .doesNotContain("FORCED", "COMPLETED");
  }

  @Test
  void sp26_anObserverFollowsToTheNextGeneration() throws Exception {
    killAnn("--with bob");
    run("force p");

    assertThat(run("wait p --timeout 200ms").err()).contains("p#2 has not started");
  }

  @Test
  void sp26_anObserverThatNamesHerGenerationGetsItsEnd() throws Exception {
    killAnn("--with bob");
    run("force p");

    assertThat(run("wait p#1").err()).contains("ABORTED", "ann died while waiting at p");
  }

  @Test
  void sp26_theOldGenerationIsNeitherMentionedNorCountedAsAnError() throws Exception {
    killAnn("--with bbo");
    run("register ann");

    Ran ann = run("sync p --agent ann --with ann");

    assertThat(ann.out()).contains("generation 2", "COMPLETED").doesNotContain("missed");
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString())) {
      assertThat(sync.statistics().in(SyncState.ERROR)).isZero();
    }
  }
}
