package io.agentsync.cli.waits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code sync} tells the script slow about the generations that have continued without it. */
@Timeout(60)
@Tag("needs-time")
class MissedGenerationsTest {

  private static final String FAST = " p --agent fast --with slow";
  private static final String SLOW = " p --agent slow --with fast";

  @TempDir Path directory;

  @BeforeEach
  void register() {
    run("register slow");
  }

  private Ran run(String line) {
    Ran ran = Tool.on(directory).run(line.split(" ", -1));
    assertThat(ran.code()).as("%s: %s", line, ran).isZero();
    return ran;
  }

  private void fastArrives(int generation) {
    run("arrive" + FAST + " --after " + (generation - 1));
  }

  private void force(int generation) {
    fastArrives(generation);
    run("force p");
  }

  private Ran meet(int generation) {
    fastArrives(generation);
    return run("sync" + SLOW + " -q");
  }

  private static List<String> warnings(Ran ran) {
    return ran.err().lines().filter(line -> line.startsWith("sync-diag: warning")).toList();
  }

  private static String missed(String what) {
    return "sync-diag: warning: slow missed %s, which continued without it.".formatted(what);
  }

  @Test
  void eachForcedGenerationIsNamed() {
    meet(1);
    force(2);
    force(3);

    assertThat(warnings(meet(4))).containsExactly(missed("p#2"), missed("p#3"));
  }

  @Test
  void aGenerationWithEnoughAgentsAtItsDeadlineIsNamed() {
    run("sync" + FAST + " --at-least 1 --timeout 1ms");

    assertThat(warnings(meet(2))).containsExactly(missed("p#1"));
  }

  @Test
  void aGenerationWithAnExcuseIsNamed() {
    fastArrives(1);
    run("excuse p slow");

    assertThat(warnings(meet(2))).containsExactly(missed("p#1"));
  }

  @Test
  void anArchivedGenerationIsNamed() {
    force(1);
    run("cleanup");
    assertThat(directory.resolve("syncpoints/p.jsonl")).doesNotExist();

    assertThat(warnings(meet(2))).containsExactly(missed("p#1"));
  }

  @Test
  void manyGenerationsAreCounted() {
    for (int generation = 1; generation <= 11; generation++) {
      force(generation);
    }

    assertThat(warnings(meet(12))).endsWith(missed("p#9"), missed("2 more generations up to p#11"));
  }

  @Test
  void aGenerationIsNamedOnlyOnce() {
    force(1);
    meet(2);
    force(3);

    assertThat(warnings(meet(4))).containsExactly(missed("p#3"));
  }

  @Test
  void aLongWaitIsWarnedOnceBeforeItEnds() throws Exception {
    force(1);
    Process slow =
        new ProcessBuilder(Tool.command(directory, ("sync" + SLOW + " -q").split(" ", -1))).start();
    try (BufferedReader err = slow.errorReader(UTF_8)) {
      assertThat(err.readLine()).isEqualTo(missed("p#1"));

      fastArrives(2);

      assertThat(err.lines().toList()).doesNotContain(missed("p#1"));
      assertThat(slow.waitFor()).isZero();
    } finally {
      slow.destroyForcibly().waitFor();
    }
  }

  @Test
  void aGenerationFromBeforeTheRegistrationIsNotNamed() {
    run("deregister slow");
    force(1);
    run("register slow");

    assertThat(meet(2).err()).isEmpty();
  }

  @Test
  void anUnregisteredScriptIsNotWarned() {
    run("deregister slow");
    force(1);

    assertThat(meet(2).err()).isEmpty();
  }

  @Test
  void aQuorumCausesNoWarning() {
    run("sync" + FAST + " --quorum 1");

    assertThat(run("sync" + SLOW + " --quorum 1").err()).isEmpty();
  }

  @Test
  void aFailedGenerationCausesNoWarning() {
    fastArrives(1);
    run("abort p");

    assertThat(meet(2).err()).isEmpty();
  }

  @Test
  void aGenerationOfOtherAgentsCausesNoWarning() {
    run("arrive p --agent fast --with other");
    run("force p");

    assertThat(meet(2).err()).isEmpty();
  }

  @Test
  void inARunTheNumberOfTheRoundKeepsTheScriptInStep() {
    run("arrive" + FAST + " --run r --round 1");
    run("force p --run r");
    run("arrive" + FAST + " --run r --round 2");

    Ran first = run("sync" + SLOW + " --run r --round 1 --json");
    Ran second = run("sync" + SLOW + " --run r --round 2 --json");

    assertThat(List.of(first, second))
        .map(it -> it.json().get("generation").asInt())
        .containsExactly(1, 2);
    assertThat(second.err()).isEmpty();
  }

  @Test
  void arriveGetsTheOutcomeInstead() {
    force(1);

    assertThat(run("arrive" + SLOW + " --after 0 --json").json().get("outcome").asString())
        .isEqualTo("FORCED");
  }
}
