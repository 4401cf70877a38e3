package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random batches and jobs with edits and {@code redo} between their runs (JOB-16). The model
 * has no store: an answer is a function of the present files, unless the user has asked to keep an
 * older one. Each run has to print the model's answers, and to pay only for the answers that are
 * new.
 *
 * <p>The system property {@code agentsync.seed} sets the first seed.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(300)
class GeneratedEditsTest {

  private static final List<String> INPUTS = List.of("a", "b", "c", "d");

  /** An answer that the user has paid for, and the prompt for which it is known to be good. */
  private record Answer(String text, String goodFor, String ownFile) {}

  @TempDir Path directory;

  private final Map<String, Answer> answers = new HashMap<>();
  private final Map<String, String> files = new HashMap<>();
  private final List<String> story = new ArrayList<>();
  private Project project;
  private Random random;
  private Kind kind;

  static LongStream seeds() {
    return LongStream.range(TestSize.SEED, TestSize.SEED + TestSize.of(9, 300));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void job16_aRunPrintsTheAnswersOfTheModel_orStops(long seed) throws IOException {
    project = new Project(directory);
    random = new Random(seed);
    kind = List.of(Kind.values()).get(Math.floorMod(seed, Kind.values().length));
    project.script("echo $1 >>\"$4\"; echo $1 $(cat \"$2\" \"$3\")");
    edit("prompt");
    INPUTS.forEach(this::edit);
    for (int turn = 0; turn < 30; turn++) {
      switch (random.nextInt(10)) {
        case 0, 1 -> edit("prompt");
        case 2 -> edit(anyInput());
        case 3 -> redo();
        case 4 -> project.write("log", "a note of turn " + turn);
        default -> run(List.of("", "", "keep", "repeat").get(random.nextInt(4)));
      }
    }
  }

  private String anyInput() {
    return INPUTS.get(random.nextInt(INPUTS.size()));
  }

  /** With so few versions, an edit often undoes an earlier one, or only touches the file. */
  private void edit(String name) {
    files.put(name, name + random.nextInt(3));
    project.write(name + ".txt", files.get(name) + "\n");
    story.add("write " + files.get(name));
  }

  private void redo() {
    story.add("redo");
    assertThat(project.tool().run("redo", "s").code()).as("%s", story).isIn(0, 3);
    answers.clear();
  }

  private void run(String option) {
    String[] options = option.isEmpty() ? new String[0] : new String[] {"--changed", option};
    switch (kind) {
      case FANOUT -> {
        List<String> some = INPUTS.subList(random.nextInt(2), 3 + random.nextInt(2));
        check(some, option, project.fanout(some, command("{}"), options));
      }
      case STEP -> {
        String input = anyInput();
        check(List.of(input), option, project.stage(kind, command(input), options));
      }
      case EXEC -> runWorkers(option, options);
    }
  }

  private void runWorkers(String option, String... options) {
    Map<String, String> expected = new TreeMap<>();
    for (String worker : List.of("a", "b")) {
      if (check(List.of(worker), option, project.exec(worker, command(worker), options))) {
        expected.put(worker, answers.get(worker).text());
      }
    }
    Ran lead = project.gather("a,b");
    Map<String, String> results = new TreeMap<>();
    lead.json().get("results").forEachEntry((worker, it) -> results.put(worker, it.asString()));
    assertThat(results).as("%s", story).isEqualTo(expected);
    assertThat(lead.code()).as("%s", story).isEqualTo(expected.size() == 2 ? 0 : 1);
    // As the guide says, a gather that has failed needs this before its next run.
    project.tool().run("resume");
  }

  private List<String> command(String input) {
    String folder = project.directory + "/";
    return List.of(
        "sh",
        folder + "ask.sh",
        input,
        folder + "prompt.txt",
        folder + input + ".txt",
        folder + "log");
  }

  /** Compares a call with the model, and returns whether the model lets it run. */
  private boolean check(List<String> inputs, String option, Call call) {
    story.add("run %s %s".formatted(inputs, option));
    List<String> doubted = inputs.stream().filter(this::isDoubted).toList();
    if (option.isEmpty() && !doubted.isEmpty()) {
      assertThat(call.code()).as("%s", story).isEqualTo(2);
      assertThat(call.err()).as("%s", story).contains(doubted.size() + " stored result");
      assertThat(call.calls()).as("%s", story).isEmpty();
      assertThat(call.out()).as("%s", story).isEmpty();
      return false;
    }
    List<String> paid = new ArrayList<>();
    for (String input : inputs) {
      String text = "%s %s %s\n".formatted(input, files.get("prompt"), files.get(input));
      if (needsCall(input) || (option.equals("repeat") && doubted.contains(input))) {
        paid.add(input);
      } else {
        text = answers.get(input).text();
      }
      answers.put(input, new Answer(text, files.get("prompt"), files.get(input)));
    }
    assertThat(call.code()).as("%s: %s", story, call.err()).isZero();
    assertThat(call.calls()).as("%s", story).isEqualTo(paid);
    if (kind != Kind.EXEC) {
      assertThat(call.out())
          .as("%s", story)
          .isEqualTo(
              inputs.stream().map(it -> answers.get(it).text()).collect(Collectors.joining()));
    }
    return true;
  }

  private boolean needsCall(String input) {
    return !answers.containsKey(input) || (kind == Kind.FANOUT && hasOtherFile(input));
  }

  private boolean isDoubted(String input) {
    return !needsCall(input)
        && (hasOtherFile(input) || !answers.get(input).goodFor().equals(files.get("prompt")));
  }

  private boolean hasOtherFile(String input) {
    return !answers.get(input).ownFile().equals(files.get(input));
  }
}
