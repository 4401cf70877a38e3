package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.GeneratedJob.Argument;
import io.agentsync.cli.origin.GeneratedJob.Line;
import io.agentsync.cli.origin.JobModel.End;
import io.agentsync.cli.origin.JobModel.Mishap;
import io.agentsync.cli.origin.JobModel.Option;
import io.agentsync.cli.origin.JobPlayer.Played;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random jobs with logs, outputs and loops, whose commands sometimes fail, and whose user
 * edits files between and during their runs (JOB-16). Each call has to print the answers of the
 * {@link JobModel}, and to stop and to pay only where the model does.
 *
 * <p>Two properties need no model: an unchanged rerun of a healthy job is free, and following the
 * advice clears a stop.
 *
 * <p>The system property {@code agentsync.seed} sets the first seed.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(300)
class GeneratedEditsTest {

  private static final int TURNS = 6;

  /**
   * The lines that one pass through the job has reached. Like {@code set -e}, a failure ends it.
   */
  private record Pass(List<Played> lines) {

    End end() {
      return lines.getLast().end();
    }

    boolean hasStopped() {
      return end() == End.STOP || end() == End.EDITED;
    }
  }

  @TempDir Path directory;

  private Random random;
  private GeneratedJob job;
  private JobPlayer player;
  private boolean underResume;
  private List<String> inputsOfBatches = GeneratedJob.INPUTS;
  private int edits;

  static LongStream seeds() {
    return LongStream.range(TestSize.SEED, TestSize.SEED + TestSize.of(6, 150));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void job16_aRunPrintsTheAnswersOfTheModel_orStops(long seed) throws IOException {
    // With neighboring seeds, Random would begin with the same choices.
    random = Random.from(new SplittableRandom(seed));
    job = GeneratedJob.of(random);
    player = new JobPlayer(directory, job);
    underResume = random.nextInt(3) > 0;
    try {
      createFiles();
      for (int turn = 0; turn < TURNS; turn++) {
        for (int changes = turn == 0 ? 0 : 1 + random.nextInt(2); changes > 0; changes--) {
          changeSomething();
        }
        if (random.nextInt(5) < 2) {
          planMishap(turn > 0 && random.nextInt(3) > 0);
        }
        runAndCheck(anyOption());
      }
    } catch (AssertionError e) {
      throw new AssertionError(
          "Seed %d:%n%s%n%s".formatted(seed, player.story(), e.getMessage()), e);
    }
  }

  private void createFiles() throws IOException {
    for (String file : job.files(false)) {
      if (!file.endsWith(".out") || random.nextInt(5) == 0) {
        player.edit(file, "v0\n");
      }
    }
    for (String log : job.files(true)) {
      if (random.nextBoolean()) {
        player.edit(log, "");
      }
    }
  }

  private <T> T any(List<T> choices) {
    return GeneratedJob.any(random, choices);
  }

  private String anyFile(boolean log) {
    return job.files(log).isEmpty() ? "unnamed.txt" : any(job.files(log));
  }

  private void changeSomething() throws IOException {
    switch (random.nextInt(10)) {
      case 0 -> player.delete(anyFile(random.nextInt(3) > 0));
      case 1 -> player.edit(anyFile(true), "rotated%d\n".formatted(++edits));
      case 2, 3 -> redo(any(job.lines()));
      case 4 ->
          inputsOfBatches = GeneratedJob.INPUTS.subList(random.nextInt(2), 2 + random.nextInt(2));
      // With so few versions, an edit often undoes an earlier one, or only touches the file.
      default -> player.edit(anyFile(false), "v%d\n".formatted(random.nextInt(3)));
    }
  }

  private void redo(Line line) {
    boolean whole = line.kind() == Kind.STEP || random.nextBoolean();
    player.redo(line, whole ? List.of() : List.of(any(line.inputs())));
  }

  /** Without {@code redo}, most commands would not run. */
  private void planMishap(boolean withRedo) {
    Line line = any(job.lines());
    if (withRedo) {
      player.redo(line, List.of());
    }
    List<String> own =
        line.arguments().stream().map(Argument::name).filter(job.files(false)::contains).toList();
    String file = own.isEmpty() || random.nextInt(3) == 0 ? anyFile(false) : any(own);
    player.plan(
        line.command(any(line.inputs())),
        random.nextBoolean()
            ? new Mishap.Failure(random.nextBoolean())
            : new Mishap.Edit(file, "saved%d\n".formatted(++edits)));
  }

  private Option anyOption() {
    String mode = any(List.of("", "", "", "", "keep", "repeat"));
    return new Option(mode, random.nextInt(6) == 0 ? anyFile(random.nextInt(4) == 0) : "");
  }

  private void runAndCheck(Option option) throws IOException {
    boolean undisturbed = !player.hasPlannedEdit();
    Pass pass = run(option);
    player.cancelPlans();
    if (pass.end() == End.FAILURE && random.nextBoolean()) {
      // The script retries, within the same run.
      pass = pass(option);
    }
    if (pass.hasStopped() && random.nextInt(4) > 0) {
      pass = followAdvice(pass, option.exempt());
    }
    if (pass.end() == End.SUCCESS && undisturbed && job.isHealthy() && random.nextBoolean()) {
      assertThat(run(new Option("", option.exempt())).lines())
          .as("an unchanged rerun")
          .allMatch(it -> it.end() == End.SUCCESS && it.paid().isEmpty());
    }
  }

  private Pass followAdvice(Pass stopped, String exempt) throws IOException {
    int at = stopped.lines().size() - 1;
    String err = stopped.lines().getLast().err();
    List<String> offered =
        Stream.of("--changed keep", "--changed repeat", "redo").filter(err::contains).toList();
    assertThat(offered).as(err).hasSize(2);
    String advice = any(offered);
    if (advice.equals("redo")) {
      player.redo(job.lines().get(at), List.of());
    }
    Pass next = run(new Option(advice.equals("redo") ? "" : advice.split(" ", 2)[1], exempt));
    if (next.lines().size() == at + 1) {
      assertThat(next.hasStopped()).as("a stop in spite of %s", advice).isFalse();
    }
    return next;
  }

  private Pass run(Option option) throws IOException {
    player.beginRun(underResume);
    return pass(option);
  }

  private Pass pass(Option option) throws IOException {
    List<Played> lines = new ArrayList<>();
    for (Line line : job.lines()) {
      lines.add(
          player.play(line.kind() == Kind.FANOUT ? line.with(inputsOfBatches) : line, option));
      if (lines.getLast().end() != End.SUCCESS) {
        break;
      }
    }
    return new Pass(lines);
  }
}
