package io.agentsync.cli.origin;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.GeneratedJob.Argument;
import io.agentsync.cli.origin.GeneratedJob.Line;
import io.agentsync.cli.origin.JobModel.End;
import io.agentsync.cli.origin.JobModel.Mishap;
import io.agentsync.cli.origin.JobModel.Option;
import io.agentsync.cli.origin.JobModel.Outcome;
import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.text.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Does everything both to a real project and to its {@link JobModel}, and fails as soon as a call
 * of the tool differs from the model's.
 */
final class JobPlayer {

  /** What a line of the job has done. */
  record Played(End end, List<String> paid, String err) {}

  /** The tool cannot order a write and a later event that are less than 25 ms apart. */
  private static final Duration CLOCK_TICK = Duration.ofMillis(30);

  /** Uses only the shell's builtins, for speed. No command line names its control files. */
  private static final String SCRIPT =
      """
      cd "${0%/*}"; command=$1; shift
      read -r take <take
      own="$command#$take"; answer=$own; mishap=
      if [ -s "mishap-$command" ]; then
        read -r mishap edited text <"mishap-$command"; : >"mishap-$command"
      fi
      take_in() { [ ! -f "$1" ] || while read -r word rest; do answer="$answer $word"; done <"$1"; }
      while [ $# -gt 0 ]; do
        action=$1; file=${2##*[ @=]}; shift 2
        case $action in
          READ | REVISE) take_in "$file" ;;
          COMBINE) for each in "$file"/*; do take_in "$each"; done ;;
        esac
        case $action/$mishap in
          WRITE/fail | REVISE/fail) ;;
          WRITE/* | REVISE/*) echo "$own" >"$file" ;;
          LOG/* | LOG_FAILURE/fail*) echo "$own" >>"$file" ;;
        esac
      done
      case $mishap in
        fail*) exit 1 ;;
        edit) echo "$text" >"$edited" ;;
      esac
      echo "$answer"
      """;

  private final Project project;
  private final JobModel model;
  private final String script;
  private final List<String> story = new ArrayList<>();
  private Instant lastWrite = Instant.EPOCH;
  private int takes;

  JobPlayer(Path directory, GeneratedJob job) throws IOException {
    project = new Project(directory);
    model = new JobModel(job);
    script = project.script(SCRIPT);
    job.lines().forEach(it -> story.add("job: " + it));
  }

  /** Returns all that has happened so far. */
  String story() {
    return String.join("\n", story);
  }

  /** The file gets an old time, so that it cannot seem to have changed during a command. */
  void edit(String file, String text) throws IOException {
    story.add("edit %s: %s".formatted(file, text.strip()));
    model.edit(file, text);
    Files.setLastModifiedTime(
        Path.of(project.write(file, text)),
        FileTime.from(Instant.now().minus(Duration.ofHours(1))));
    lastWrite = Instant.now();
  }

  void delete(String file) throws IOException {
    story.add("delete " + file);
    model.delete(file);
    Files.deleteIfExists(project.directory.resolve(file));
  }

  void plan(String command, Mishap mishap) {
    story.add("plan for %s: %s".formatted(command, mishap).replace("\n", ""));
    model.mishaps.put(command, mishap);
    project.write(
        "mishap-" + command,
        switch (mishap) {
          case Mishap.Failure(boolean afterWriting) -> afterWriting ? "fail-late\n" : "fail\n";
          case Mishap.Edit(String file, String text) -> "edit %s %s".formatted(file, text);
        });
  }

  boolean hasPlannedEdit() {
    return model.mishaps.values().stream().anyMatch(Mishap.Edit.class::isInstance);
  }

  /** Withdraws the mishaps of the commands that have not run. */
  void cancelPlans() {
    model.mishaps.keySet().forEach(it -> project.write("mishap-" + it, ""));
    model.mishaps.clear();
  }

  /** Drops the results of some inputs, or without any, of the whole stage. */
  void redo(Line line, List<String> inputs) {
    story.add("redo %s %s".formatted(line.stage(), inputs));
    List<String> words = new ArrayList<>(List.of("redo", line.stage()));
    words.addAll(inputs);
    Ran ran = project.tool().run(words.toArray(String[]::new));
    assertThat(ran.code()).as(ran.err()).isIn(0, 3);
    // An input that the latest call of a batch has left out is unknown.
    if (ran.code() == 0 || inputs.isEmpty()) {
      model.redo(line, inputs.isEmpty() ? GeneratedJob.INPUTS : inputs);
    }
  }

  void beginRun(boolean underResume) {
    story.add(underResume ? "run under resume" : "run");
    model.beginRun(underResume);
    project.environment.remove(Programs.VARIABLE);
    if (underResume) {
      awaitTick();
      Instant now = Instant.now();
      Programs.export(project.environment, "j", now);
      Programs.exportFact(project.environment, "began", String.valueOf(now.toEpochMilli()));
    }
  }

  private void awaitTick() {
    Instant end = lastWrite.plus(CLOCK_TICK).plusMillis(1);
    while (Instant.now().isBefore(end)) {
      LockSupport.parkNanos(Duration.between(Instant.now(), end).toNanos());
    }
  }

  Played play(Line line, Option option) throws IOException {
    Played played = line.kind() == Kind.EXEC ? playGather(line, option) : call(line, option);
    if (played.end() != End.SUCCESS && line.kind() != Kind.FANOUT) {
      // As the guide says, a step or a gather that has failed needs this before its next run.
      project.tool().run("resume");
    }
    return played;
  }

  private Played playGather(Line line, Option option) throws IOException {
    List<String> paid = new ArrayList<>();
    Map<String, String> expected = new TreeMap<>();
    Played worst = new Played(End.SUCCESS, List.of(), "");
    for (String worker : line.inputs()) {
      Played played = call(line.with(List.of(worker)), option);
      paid.addAll(played.paid());
      if (played.end() == End.SUCCESS) {
        expected.put(worker, model.answer(line, worker));
      } else if (worst.end() != End.STOP || played.err().contains("redo")) {
        worst = played;
      }
    }
    String from = "--from=" + String.join(",", line.inputs());
    Ran lead =
        project.tool().run("gather", line.stage(), "--agent=lead", from, "--timeout=2m", "--json");
    Map<String, String> results = new TreeMap<>();
    lead.json().get("results").forEachEntry((worker, it) -> results.put(worker, it.asString()));
    assertThat(results).as("the lead's results").isEqualTo(expected);
    assertThat(lead.code()).as(lead.err()).isEqualTo(worst.end() == End.SUCCESS ? 0 : 1);
    return new Played(worst.end(), paid, worst.err());
  }

  private Played call(Line line, Option given) throws IOException {
    // The tool refuses to exempt a file that neither exists nor is mentioned.
    Option option =
        line.files().anyMatch(given.exempt()::equals) ? given : new Option(given.mode(), "");
    project.write("take", ++takes + "\n");
    boolean mayEdit =
        line.inputs().stream()
            .anyMatch(it -> model.mishaps.get(line.command(it)) instanceof Mishap.Edit);
    Call call =
        project.run(
            project.tool(),
            line.kind() == Kind.FANOUT ? line.inputs() : List.of(),
            words(line, option));
    List<String> order = Files.readAllLines(project.directory.resolve("calls"));
    Outcome expected = model.call(line, option, takes, order);
    story.add(
        "  #%d %s %s %s -> %s"
            .formatted(takes, line.stage(), line.inputs(), option.words(), expected));
    if (!call.calls().isEmpty() || line.saves()) {
      lastWrite = Instant.now();
    }
    compare(line, expected, call);
    if (mayEdit) {
      awaitTick();
    }
    return new Played(expected.end(), call.calls(), call.err());
  }

  private List<String> words(Line line, Option option) {
    String input = line.kind() == Kind.FANOUT ? GeneratedJob.INPUT : line.inputs().getFirst();
    List<String> words =
        new ArrayList<>(
            switch (line.kind()) {
              case STEP -> List.of("step", line.stage());
              case FANOUT -> List.of("fanout", line.stage(), "--at-a-time=1");
              case EXEC -> List.of("exec", input, "--deliver-to=" + line.stage(), "--stdout", "-q");
            });
    if (line.saves()) {
      words.add("--results-dir=" + line.resultsDirectory());
    }
    words.addAll(option.words());
    words.addAll(List.of("--", "sh", script, line.command(input)));
    for (Argument each : line.arguments()) {
      words.addAll(List.of(each.action().name(), each.prefix() + each.file(input)));
    }
    return words;
  }

  private void compare(Line line, Outcome expected, Call call) throws IOException {
    assertThat(call.calls()).as("the commands of %s", call).isEqualTo(expected.paid());
    assertThat(call.code())
        .as("the exit code of %s", call)
        .isIn(
            switch (expected.end()) {
              case SUCCESS -> List.of(0);
              case STOP, EDITED -> List.of(2);
              // The batch may also have been edited.
              case FAILURE -> line.kind() == Kind.FANOUT ? List.of(1, 2) : List.of(1);
            });
    if (expected.end() == End.STOP) {
      assertThat(call.err())
          .contains("cannot reuse %d stored result".formatted(expected.doubted()));
      assertThat(call.out()).isEmpty();
    } else if (expected.end() == End.EDITED) {
      assertThat(call.err()).contains("while the batch was running");
    } else if (expected.end() == End.SUCCESS && line.kind() != Kind.EXEC) {
      assertThat(line.saves() ? contentsOf(call.out().lines().toList()) : call.out())
          .isEqualTo(line.inputs().stream().map(it -> model.answer(line, it)).collect(joining()));
    }
    for (String file : line.files().toList()) {
      if (Files.isRegularFile(project.directory.resolve(file))) {
        assertThat(project.directory.resolve(file)).content().isEqualTo(model.text(file));
      }
    }
  }

  private String contentsOf(List<String> files) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String file : files) {
      all.append(Files.readString(project.directory.resolve(file)));
    }
    return all.toString();
  }
}
