package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Cause;
import io.agentsync.model.SyncOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The advice that {@link SituationsTest} cannot reach: in Java, in mails, and its exact facts. */
class AdviceTest {

  @TempDir private Path directory;
  private Path store;
  private Tool tool;

  @BeforeEach
  void useAStoreThatNeedsQuoting() {
    store = directory.resolve("it's a store");
    tool =
        Tool.in(
            Map.of("AGENT_SYNC_STORE", store.toString(), "XDG_STATE_HOME", directory.toString()));
  }

  @Test
  void theExceptionOfARefusedAgentHasTheAbortAtTheEndOfALine() throws Exception {
    run("arrive p --agent a --with b --run r");
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store).run("r").build();
        Agent b = sync.agent("b").with("a", "c").join()) {
      String message = catchThrowable(() -> b.at("p").meet()).getMessage();

      paste(message.lines().filter(line -> line.contains(" abort ")).findFirst().orElseThrow());

      assertThat(sync.getSyncStatus("p").outcome()).contains(SyncOutcome.ABORTED);
    }
  }

  @Test
  void theExceptionOfAResultNamesTheRunToDiagnose() {
    run("arrive p --agent a --with b --run r");
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store).run("r").build()) {
      Throwable refusal =
          catchThrowable(
              sync.joinOrCreateSyncPoint("p", "b", Set.of("a", "b", "c")).join()::orThrow);

      assertThat(refusal).hasMessageEndingWith(": sync-diag diagnose p --run r");
    }
  }

  @Test
  void aRefusedAgentThatWasWrongNeedsNoAbort() {
    run("arrive p --agent a --with b");

    assertThat(refusal("sync p --agent b --with a,c"))
        .contains("If generation 1 of p has the right team, have b repeat this call with it.");
    run("sync p --agent b --with a");
  }

  @Test
  void anAgentWithATypoInItsOwnNameIsToldToCorrectIt() {
    run("arrive p --agent backend --with frontend");

    assertThat(refusal("sync p --agent fronted --with backend"))
        .contains("If fronted is a typo for frontend, correct it and retry.");
    run("sync p --agent frontend --with backend");
  }

  @Test
  void anAgentOutsideTheTeamIsToldHowToJoinIt() throws Exception {
    run("arrive p --agent a --with b,c");

    String advice = refusal("arrive p --agent d --with a,b,c");
    paste(advice);

    assertThat(advice).contains("To add d to the team").doesNotContain("restart only");
    run("arrive p --agent d --with a,b,c");
  }

  @Test
  void aDeclaredTeamHasToBeDeclaredAgain() throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store).build()) {
      sync.createSyncPoint("p", Set.of("a", "b"));
      run("arrive p --agent a");
      String advice = refusal("arrive p --agent b --with a,c");
      assertThat(advice).contains("declare p again with createSyncPoint");
      assertThat(tool.run("diagnose").out())
          .contains(advice.substring(advice.indexOf("Otherwise"), advice.indexOf(": sync-diag")));

      paste(advice);
      assertThat(refusal("arrive p --agent b --with a,c"))
          .contains("declare p again with createSyncPoint")
          .doesNotContain("abort");
      sync.createSyncPoint("p", Set.of("a", "b", "c"));

      run("arrive p --agent b --with a,c");
    }
  }

  @Test
  void aTeamThatHasCompletedInARunChangesOnlyWithANewRun() {
    run("arrive p --agent a --with b --run r");
    run("arrive p --agent b --with a --run r");

    assertThat(refusal("sync p --agent b --with a,c --run r --round 1"))
        .contains("already completed in run r, so use a new run")
        .doesNotContain("abort");
  }

  @Test
  void aDeadlockOffersEachWayOut_withTheTimesThatEachAgentHasPassed() {
    run("arrive step --agent a --with b");
    run("arrive step --agent b --with a");
    run("arrive step --agent a --after 1");
    run("excuse step b");
    run("arrive step --agent a --after 2");
    run("arrive end --agent b --with a");

    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store).build()) {
      Cause deadlock = sync.causes().get(0);
      assertThat(deadlock.summary().get(1))
          .containsSubsequence(
              "If this is a deadlock, let a continue without b at step (a has passed it 2 times, b once):",
              "excuse 'step#3' b",
              "Or let b continue without a at end (a and b have not passed it):",
              "excuse 'end#1' a");
    }
  }

  @Test
  void aDeadlockOfSyncPointsThatHaveNeverCompletedAsksToCheckTheId() {
    run("arrive work_done --agent a --with b");
    run("arrive work_complete --agent b --with a");

    assertThat(tool.run("diagnose").out()).contains("use the same ID");
  }

  @Test
  void aDeadlockWithASyncPointThatHasCompletedDoesNotAskToCheckTheId() {
    run("arrive step --agent a --with b");
    run("arrive step --agent b --with a");
    run("arrive step --agent a --after 1");
    run("arrive end --agent b --with a");

    assertThat(tool.run("diagnose").out())
        .contains("waiting for each other")
        .doesNotContain("same ID");
  }

  @Test
  void countsThatLeaveOutArchivedGenerationsSaySo() {
    run("arrive step --agent a --with b");
    run("arrive step --agent b --with a");
    run("cleanup");
    run("arrive step --agent a --with b --after 1");
    run("arrive end --agent b --with a");

    assertThat(tool.run("diagnose").out())
        .containsSubsequence("at step (since generation 2, a and b have", "at end (a and b have");
  }

  @Test
  void adviceThatLeavesOutSyncPointsSaysSo() {
    for (int i = 1; i <= 5; i++) {
      run("arrive wave-%1$d --agent a%1$d --with w".formatted(i));
    }

    assertThat(tool.run("diagnose").out()).contains("the first 3 of 5 sync points");
  }

  @Test
  void fixDoesNotChooseATeam() {
    run("arrive p --agent a --with b");
    refusal("arrive p --agent b --with a,c");

    assertThat(tool.run("diagnose", "--fix", "--yes").err()).contains("--fix made no changes");
    run("sync p --agent b --with a");
  }

  @Test
  void aMailLeadsToTheRemedyOfEachOfItsProblems() throws Exception {
    run("arrive left --agent x --with y");
    run("arrive right --agent y --with x");
    run("register b");
    run("status b error");
    run("arrive p --agent a --with b --run r");
    run("register idle");
    run("status idle error");
    Files.writeString(store.resolve("syncpoints/left.jsonl"), "x\n", StandardOpenOption.APPEND);

    String told = "";
    for (String line : whatToDo()) {
      Tool.Ran ran = PastedCommand.run(line, Tool.on(directory.resolve("other")));
      told += ran.out() + ran.err();
    }

    assertThat(told)
        .contains("excuse 'left#1' y", "excuse 'p#1' b --run r", "restart the 2 agents", "doctor");
  }

  @Test
  void aMailAboutAnAgentLeadsToACommandThatEndsTheAlarm() throws Exception {
    run("register b");
    run("status b error");

    paste(paste(whatToDo().get(0)).err().strip());

    run("stats --check");
  }

  private List<String> whatToDo() {
    return tool.run("stats", "--check", "--changes").lines().stream()
        .filter(line -> line.startsWith("What to do: "))
        .toList();
  }

  private void run(String command) {
    Tool.Ran ran = tool.run(command.split(" "));
    assertThat(ran.code()).as("%s: %s", command, ran).isZero();
  }

  /** Returns the last line of the error output, which has the advice. */
  private String refusal(String command) {
    Tool.Ran ran = tool.run(command.split(" "));
    assertThat(ran.code()).as("%s: %s", command, ran).isEqualTo(1);
    List<String> lines = ran.err().lines().toList();
    return lines.get(lines.size() - 1);
  }

  /** Runs the command in a line in a shell that has another store. */
  private Tool.Ran paste(String line) throws Exception {
    Tool.Ran ran = PastedCommand.run(line, Tool.on(directory.resolve("other")));
    assertThat(ran.code()).as("%s: %s", line, ran).isZero();
    return ran;
  }
}
