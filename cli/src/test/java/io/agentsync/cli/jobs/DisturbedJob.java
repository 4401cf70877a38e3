package io.agentsync.cli.jobs;

import static io.agentsync.cli.jobs.ReportProcesses.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.jobs.LedgerModel.Fault;
import io.agentsync.cli.jobs.ReportProcesses.Language;
import io.agentsync.cli.jobs.ReportProcesses.Run;
import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.GatherStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The things that go wrong with a job in {@link RunningAgainTest}, and what its user does next. */
final class DisturbedJob implements AutoCloseable {

  enum Stage {
    PLAN("plan", "PLAN_SECONDS"),
    FINDINGS("findings", "RESEARCH_SECONDS"),
    SUMMARY("summary", "SUMMARY_SECONDS");

    private final String gather;
    private final String timeoutVariable;

    Stage(String gather, String timeoutVariable) {
      this.gather = gather;
      this.timeoutVariable = timeoutVariable;
    }

    /** Returns the calls without which the stage fails. */
    List<String> calls() {
      return switch (this) {
        case PLAN -> List.of("plan");
        case FINDINGS -> List.of("research wind", "research tides");
        case SUMMARY -> List.of("summarize");
      };
    }
  }

  /** A suggested command ends with its line, its quotation or its sentence. */
  private static final Pattern ADVICE =
      Pattern.compile("(?m)sync-diag [-a-z][^`\"\\n]*?(?=[`\"]|[.,;]( |$)|$)");

  private final Language language;
  private final String store;
  private final Tool tool;
  private final LedgerModel model;
  private final ReportProcesses processes;
  private final List<String> followed = new ArrayList<>();
  private String job = "report";
  private String question = "Is it solar, tides or wind?";

  DisturbedJob(Language language, Path bin, Path directory, String store) throws IOException {
    this.language = language;
    this.store = store;
    this.tool = Tool.in(Map.of("AGENT_SYNC_STORE", store)).inDirectory(directory);
    this.model = new LedgerModel(directory);
    this.processes = new ReportProcesses(bin, directory, store);
    for (Stage stage : Stage.values()) {
      processes.setTimeout(stage.timeoutVariable, Duration.ofHours(1));
    }
  }

  void undisturbed() throws Exception {
    assertFinishes(start());
    assertFinishes(start());
  }

  void error(Stage stage) throws Exception {
    fail(stage, Fault.ERROR);
  }

  void hang(Stage stage) throws Exception {
    shortenTimeout(stage);
    fail(stage, Fault.HANG);
  }

  private void fail(Stage stage, Fault fault) throws Exception {
    model.disturb(fault, stage.calls());
    Ran failed = start().ended();
    assertThat(failed.code()).as("the exit code of the disturbed run").isNotZero();
    assertThat(model.hasBegun(stage.calls().get(0))).as("the stage was reached").isTrue();
    assertFinishes(restartAfter(failed));
  }

  /** In the fan-out, the signal comes when the results are just enough for a partial success. */
  void signal(Stage stage, String signal, boolean pastDeadline) throws Exception {
    if (pastDeadline) {
      shortenTimeout(stage);
    }
    String call = stage.calls().get(0);
    model.disturb(Fault.SLOW, List.of(call));
    Run first = start();
    first.awaitWhileRunning("the call begins", () -> model.hasBegun(call));

    try (AgentSynchronizer observer =
        AgentSynchronizer.builder().environment(Map.of()).store(store).job(job).build()) {
      int others = stage == Stage.FINDINGS ? 2 : 0;
      first.awaitWhileRunning(
          "the lead has the other results",
          () ->
              observer
                  .gathers()
                  .status(stage.gather)
                  .filter(it -> it.point().deadline().isPresent())
                  .filter(it -> it.succeeded().size() == others)
                  .isPresent());
      GatherStatus before = observer.gathers().status(stage.gather).orElseThrow();
      assertThat(before.point().open()).as("the signal comes before the deadline").isTrue();
      first.signalGroup(signal);
      assertThat(first.ended().code()).as("the exit code of the stopped run").isNotZero();
      // The background commands of a script ignore Ctrl-C.
      boolean workerSurvives =
          signal.equals("INT") && language == Language.GATHER && stage == Stage.FINDINGS;
      if (!workerSurvives) {
        processes.awaitNoneLeft();
      }
      if (pastDeadline) {
        Instant deadline = before.point().deadline().orElseThrow();
        await("the deadline passes", () -> Instant.now().isAfter(deadline));
      }

      Run second = restartAfter(first.ended());
      if (workerSurvives) {
        second.awaitWhileRunning(
            "the new lead is waiting",
            () -> !observer.gathers().status(stage.gather).orElseThrow().leads().isEmpty());
        model.release();
      }
      assertFinishes(second);
    }
  }

  void partialFindings() throws Exception {
    model.disturb(Fault.ERROR, List.of("research wind"));
    Ran partial = start().ended();
    assertThat(partial.code()).as("the exit code of the partial run").isZero();
    assertThat(partial.out()).contains("about tides").doesNotContain("about wind");
    assertFinishes(restartAfter(partial));
  }

  void newQuestionWithTheSameTopics() throws Exception {
    assertFinishes(start());
    question = "Wind, tides or solar?";
    assertFinishes(start());
  }

  void newQuestionWithAnotherTopic() throws Exception {
    assertFinishes(start());
    question = "Is it coal, solar or wind?";
    if (language.usesGather()) {
      // The workers of the subcommand gather cannot change after its success.
      Ran refused = start().ended();
      assertThat(refused.code()).as("the exit code with other workers").isNotZero();
      assertThat(refused.out()).isEmpty();
      assertThat(refused.err().replaceAll("\\s+", " ")).contains("MISMATCH", "new job ID");
      model.assertNothingWasRepeated();
      model.forget();
      if (language == Language.GATHER) {
        job = "second-report";
      } else {
        assertThat(tool.run("redo", "findings", "--job", job).code()).isZero();
      }
    }
    assertFinishes(start());
  }

  /** Under {@code resume}, duplicates share the outcome. Others may be refused, and are rerun. */
  void tenStarts() throws Exception {
    List<Run> runs = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      runs.add(start());
    }
    List<Ran> refused = new ArrayList<>();
    for (Run run : runs) {
      if (language != Language.GATHER || run.ended().code() == 0) {
        assertFinishes(run);
      } else {
        refused.add(run.ended());
      }
    }
    assertThat(refused).hasSizeLessThan(runs.size()).allMatch(it -> it.out().isEmpty());
    if (!refused.isEmpty()) {
      assertFinishes(restartAfter(refused.get(0)));
    }
  }

  /** Checks what has to be true after any disturbance, once the program has finished. */
  void assertAllIsWell() throws Exception {
    processes.awaitNoneLeft();
    model.assertNothingWasRepeated();
    Ran jobs = tool.run("jobs", "--all", "--json");
    assertThat(jobs.json().get("jobs").values())
        .as(jobs.out())
        .filteredOn(it -> it.get("run").asString().equals(job))
        .map(it -> it.get("outcome").asString())
        .containsExactly("GOOD");
    assertThat(tool.run("stats", "--check", "--quiet")).isEqualTo(new Ran(0, "", ""));
  }

  String transcript() throws IOException {
    return "%s--- Advice that was followed:\n%s\n--- The ledger:\n%s"
        .formatted(
            processes.transcript(), String.join("\n", followed), String.join("\n", model.ledger()));
  }

  /**
   * The timeout leaves a busy machine time for the stage. In a script's second run, it begins at
   * {@code resume}, and so has to cover the starts of five more JVMs.
   */
  private void shortenTimeout(Stage stage) {
    boolean startsJvms = language.usesGather() && stage == Stage.FINDINGS;
    processes.setTimeout(stage.timeoutVariable, Duration.ofSeconds(startsJvms ? 60 : 12));
  }

  private Run start() throws IOException {
    return processes.start(language, job, question);
  }

  /** Fixes the fault, pastes each command that the run has suggested, and starts the program. */
  private Run restartAfter(Ran ran) throws Exception {
    model.fix();
    for (String command : ADVICE.matcher(ran.err()).results().map(MatchResult::group).toList()) {
      followed.add(command);
      Ran pasted =
          assertTimeoutPreemptively(
              Duration.ofMinutes(1), () -> PastedCommand.run(command, tool), command);
      // A diagnosis exits with 1 if it has found something.
      assertThat(pasted.code()).as("%s: %s", command, pasted.err()).isIn(0, 1);
    }
    return start();
  }

  private void assertFinishes(Run run) throws Exception {
    Ran ran = run.ended();
    assertThat(ran.code()).as("the exit code").isZero();
    assertThat(ran.out()).isEqualTo(LedgerModel.summaryOf(question));
  }

  @Override
  public void close() {
    processes.close();
  }
}
