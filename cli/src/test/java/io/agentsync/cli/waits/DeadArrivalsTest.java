package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.SpecConflictException;
import io.agentsync.model.SyncState;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What callers are told about the arrival of ann, who was killed while she was waiting. */
@Timeout(60)
@Tag("needs-time")
class DeadArrivalsTest {

  private static final String IF_RESTARTED = "If you restarted the whole team, ";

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

  @Test
  void sp26_aPlainSyncPassesWithOneWarning_evenIfItIsQuiet() throws Exception {
    killAnn("--with bob");

    Ran bob = run("sync p --agent bob --with ann -q");

    assertThat(bob.code()).isZero();
    assertThat(bob.err())
        .startsWith("sync-diag: warning: ann arrived at p#1")
        .contains("its arrival still counts")
        .containsOnlyOnce(IF_RESTARTED);
  }

  @Test
  void sp26_whileTheGenerationIsOpen_theWarningHasTheRepair() throws Exception {
    killAnn("--with bob,cy");

    assertThat(run("arrive p --agent bob").err()).contains(IF_RESTARTED, "abort 'p#1'");
  }

  @Test
  void sp26_aMismatchIsNotCalledATypo() throws Exception {
    killAnn("--with bbo");

    assertThat(run("sync p --agent bob --with ann").err())
        .contains("MISMATCH", "the arrival of ann still counts")
        .containsOnlyOnce(IF_RESTARTED)
        .doesNotContain("typo");
  }

  @Test
  void sp26_aTimeoutSaysSoToo() throws Exception {
    killAnn("--with bob,cy");

    Ran bob = run("sync p --agent bob --with ann,cy --timeout 100ms");

    assertThat(bob.err()).containsSubsequence("the arrival of ann still counted", IF_RESTARTED);
  }

  @Test
  void sp26_aRunRemembersWithoutAWarning() throws Exception {
    killAnn("--with bob --run r");
    run("register ann");
    run("register bob");

    Ran bob = run("sync p --agent bob --with ann --run r");

    assertThat(bob.out()).contains("Payload from ann: 1");
    assertThat(bob.err()).isEmpty();
  }

  @Test
  void sp26_anArrivalThatFillsTheMinimumIsWarnedOfOnce_evenIfTheCallIsQuiet() throws Exception {
    killAnn("--with bob,cy --at-least 2 --run r");

    Ran bob = run("sync p --agent bob --with ann,cy --at-least 2 --run r --timeout 5s -q --json");

    assertThat(bob.err())
        .startsWith("sync-diag: warning: ann died after arriving at p")
        .containsOnlyOnce("its arrival still counts");
  }

  @Test
  void sp26_theConflictOfADeclarationNamesTheArrivalAndTheRepair() throws Exception {
    killAnn("--with bbo");

    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString())) {
      assertThatThrownBy(() -> sync.createSyncPoint("p", Set.of("ann", "bob")))
          .isInstanceOf(SpecConflictException.class)
          .hasMessageContaining("ann arrived at p#1 from a process that has died")
          .hasMessageEndingWith("abort 'p#1'");
    }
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

  @Test
  void sp26_anUnreadableRegistryProvesNothing_butTheCallerIsWarned() throws Exception {
    killAnn("--with bob");
    Files.createDirectories(store.resolve("agents/bob.jsonl"));

    Ran bob = run("sync p --agent bob --with ann");

    assertThat(bob.code()).isZero();
    assertThat(bob.err()).contains(IF_RESTARTED);
  }
}
