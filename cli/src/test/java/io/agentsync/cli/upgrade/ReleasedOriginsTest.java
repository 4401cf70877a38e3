package io.agentsync.cli.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.text.ShellWord;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The results whose origins a released commit has stored are reused, and its stops can be cleared.
 * {@code sample-origins.sh} has written the stores and the tree, with the same command lines.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("needs-time")
@Timeout(120)
class ReleasedOriginsTest {

  private static final String RELEASE = "caa94d0b-origins";

  enum Kind {
    STEP,
    BATCH,
    WORKER;

    String[] tasks() {
      return switch (this) {
        case STEP -> new String[] {"plan"};
        case BATCH -> new String[] {"tides", "wind"};
        case WORKER -> new String[] {"review"};
      };
    }

    String input() {
      return this == BATCH ? "wind\ntides\n" : "";
    }

    String job(String state) {
      return name().toLowerCase(Locale.ROOT) + "-" + state;
    }
  }

  /** What a call has done. Its calls of the model and its lines are sorted. */
  private record Outcome(int code, List<String> calls, List<String> lines) {

    static final Outcome STOPPED = new Outcome(2, List.of(), List.of());

    static Outcome reused(String... tasks) {
      return new Outcome(0, List.of(), Stream.of(tasks).map(it -> it + " by the release").toList());
    }

    static Outcome repeated(String... tasks) {
      return new Outcome(0, List.of(tasks), Stream.of(tasks).map(it -> it + " by today").toList());
    }
  }

  @TempDir private Path directory;
  private final Map<String, String> environment = new HashMap<>();
  private Path tree = Path.of("");

  @BeforeEach
  void restore() throws Exception {
    restoreTreeAs("tree");
    environment.put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
    useStore(RecordedStore.inDirectory(RELEASE, directory));
  }

  @ParameterizedTest
  @EnumSource
  void aResultIsReused(Kind kind) throws Exception {
    assertReused(kind, "finished");
  }

  @ParameterizedTest
  @EnumSource
  void aResultThatWasKeptIsReused(Kind kind) throws Exception {
    assertReused(kind, "kept");
  }

  @ParameterizedTest
  @CsvSource({
    "STEP, step-finished.md",
    "BATCH, batch-finished-wind.md",
    "WORKER, worker-finished.md"
  })
  void aCorrectedOutputStays(Kind kind, String output) throws Exception {
    edit(output);
    assertReused(kind, "finished");
  }

  @ParameterizedTest
  @CsvSource({
    "STEP, finished, model.sh",
    "STEP, finished, style.txt",
    "STEP, kept, kept.txt",
    "BATCH, finished, finished.txt",
    "BATCH, finished, style.txt",
    "BATCH, kept, kept.txt",
    "WORKER, finished, finished.txt",
    "WORKER, kept, kept.txt"
  })
  void anEditOfANamedFileStopsTheStage(Kind kind, String state, String file) throws Exception {
    edit(file);
    assertThat(stage(kind, state)).isEqualTo(Outcome.STOPPED);
  }

  @Test
  void anEditOfAnInputsFileRepeatsOnlyThatInput() throws Exception {
    edit("wind.txt");
    assertThat(stage(Kind.BATCH, "finished"))
        .isEqualTo(
            new Outcome(0, List.of("wind"), List.of("tides by the release", "wind by today")));
  }

  @ParameterizedTest
  @EnumSource
  void aStopLasts(Kind kind) throws Exception {
    assertThat(stage(kind, "held")).isEqualTo(Outcome.STOPPED);
  }

  @ParameterizedTest
  @EnumSource
  void keepClearsAStopForGood(Kind kind) throws Exception {
    assertReused(kind, "held", "--changed", "keep");
    assertReused(kind, "held");
  }

  @ParameterizedTest
  @EnumSource
  void repeatClearsAStop(Kind kind) throws Exception {
    assertThat(stage(kind, "held", "--changed", "repeat"))
        .isEqualTo(Outcome.repeated(kind.tasks()));
  }

  @ParameterizedTest
  @EnumSource
  void redoClearsAStop(Kind kind) throws Exception {
    assertThat(tool().run("redo", "s", "--job", kind.job("held")).code()).isZero();
    assertThat(stage(kind, "held")).isEqualTo(Outcome.repeated(kind.tasks()));
  }

  @ParameterizedTest
  @EnumSource
  void undoingTheEditClearsAStop(Kind kind) throws Exception {
    Files.writeString(tree.resolve("held.txt"), "The first text of held\n");
    assertReused(kind, "held");
  }

  /** The release has recorded no command there, so nothing shows that it was another one. */
  @ParameterizedTest
  @ValueSource(strings = {"outside", "other"})
  void aWorkerOutsideAJobIsSkipped(String task) throws Exception {
    assertThat(run("exec w --deliver-to outside --stdout -- sh model.sh " + task + " finished.txt"))
        .isEqualTo(Outcome.reused());
  }

  @Test
  void theResultsAndStopsHoldOnPostgres() throws Exception {
    RecordedStore.onPostgres(RELEASE, this::assertResultsAndStops);
  }

  @Test
  void theResultsAndStopsHoldOnZooKeeper() throws Exception {
    RecordedStore.onZooKeeper(RELEASE, directory, this::assertResultsAndStops);
  }

  /** What the origins mean does not depend on the engine, so each record is read only once. */
  private void assertResultsAndStops(String store) throws Exception {
    useStore(store);
    for (Kind kind : Kind.values()) {
      aResultIsReused(kind);
      aResultThatWasKeptIsReused(kind);
    }
    aStopLasts(Kind.BATCH);
    keepClearsAStopForGood(Kind.BATCH);
    repeatClearsAStop(Kind.WORKER);
    redoClearsAStop(Kind.STEP);
    anEditOfANamedFileStopsTheStage(Kind.BATCH, "finished", "finished.txt");
    aWorkerOutsideAJobIsSkipped("outside");
  }

  @Test
  void theDefaultStoreReusesResultsInTheirDirectory() throws Exception {
    useDefaultStore();
    assertThat(run("resume --job program -- sh program.sh"))
        .isEqualTo(Outcome.reused("plan", "tides", "wind"));
    assertThat(run("step s --job single -- sh model.sh plan")).isEqualTo(Outcome.reused("plan"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resume --job program -- sh program.sh",
        "step s --job single -- sh model.sh plan"
      })
  void theDefaultStoreStopsInAnotherDirectory(String call) throws Exception {
    useDefaultStore();
    restoreTreeAs("other");
    assertThat(run(call)).isEqualTo(Outcome.STOPPED);
  }

  /** This saves a process. A command would start outside the tree, and fail. */
  private void assertReused(Kind kind, String state, String... options) {
    Ran ran =
        tool()
            .reading(
                new ByteArrayInputStream(kind.input().getBytes(UTF_8)),
                words(kind, state, options).toArray(String[]::new));
    Outcome outcome = new Outcome(ran.code(), List.of(), ran.lines().stream().sorted().toList());
    assertThat(collected(kind, state, outcome))
        .as(ran.err())
        .isEqualTo(Outcome.reused(kind.tasks()));
  }

  private Outcome stage(Kind kind, String state, String... options) throws Exception {
    return collected(kind, state, run(kind.input(), words(kind, state, options)));
  }

  private static List<String> words(Kind kind, String state, String... options) {
    String job = kind.job(state);
    String start =
        switch (kind) {
          case STEP -> "step s";
          case BATCH -> "fanout s";
          case WORKER -> "exec w --deliver-to s --stdout";
        };
    List<String> words = new ArrayList<>(List.of((start + " --job " + job).split(" ", -1)));
    words.addAll(List.of(options));
    words.addAll(List.of("--", "sh", "model.sh", kind == Kind.BATCH ? "{}" : kind.tasks()[0]));
    words.addAll(List.of(state + ".txt", "--style=style.txt", "Review notes.txt", "run.log"));
    words.addAll(kind == Kind.BATCH ? List.of(job + "-{}.md", "{}.txt") : List.of(job + ".md"));
    return words;
  }

  /** A worker's result is printed by its lead. */
  private Outcome collected(Kind kind, String state, Outcome outcome) {
    String job = kind.job(state);
    if (kind != Kind.WORKER || outcome.code() != 0) {
      return outcome;
    }
    Ran lead = tool().run("gather", "s", "--job", job, "--agent", "lead", "--from", "w", "--json");
    List<String> result = lead.json().at("/results/w").asString("").lines().toList();
    return new Outcome(lead.code(), outcome.calls(), result);
  }

  private Outcome run(String call) throws Exception {
    return run("", List.of(call.split(" ", -1)));
  }

  private Outcome run(String input, List<String> words) throws Exception {
    List<Path> logs = List.of(tree.resolve("calls"), tree.resolve("part/calls"));
    for (Path log : logs) {
      Files.writeString(log, "");
    }
    List<String> command = Tool.java(Main.class.getName());
    command.addAll(words);
    Path out = directory.resolve("out");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(tree.toFile())
            .redirectInput(Files.writeString(directory.resolve("in"), input).toFile())
            .redirectOutput(out.toFile())
            .redirectError(directory.resolve("err").toFile());
    builder.environment().remove("AGENT_SYNC_STORE");
    builder.environment().putAll(environment);
    int code = builder.start().waitFor();
    List<String> calls = new ArrayList<>();
    for (Path log : logs) {
      calls.addAll(Files.readAllLines(log));
    }
    return new Outcome(
        code, calls.stream().sorted().toList(), Files.readAllLines(out).stream().sorted().toList());
  }

  private Tool tool() {
    return Tool.in(environment).inDirectory(tree);
  }

  private void edit(String file) throws Exception {
    Files.writeString(tree.resolve(file), "# edited\n" + Files.readString(tree.resolve(file)));
  }

  private void restoreTreeAs(String name) throws Exception {
    tree = directory.toRealPath().resolve(name);
    RecordedStore.copyTree(Path.of("src/test/resources/trees", RELEASE), tree);
    for (Path file : filesIn(tree)) {
      Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2020-01-01T00:00:00Z")));
    }
    Files.createDirectories(tree.resolve("part"));
  }

  private void useStore(String location) {
    environment.put("AGENT_SYNC_STORE", location);
  }

  /** Restores the default store as if it had been recorded in the present tree. */
  private void useDefaultStore() throws Exception {
    Path state = Files.createDirectory(directory.resolve("state"));
    Path recorded = Path.of(RecordedStore.inDirectory("caa94d0b-default", state));
    for (Path file : filesIn(Files.move(recorded, state.resolve("agent-sync")))) {
      Files.writeString(file, Files.readString(file).replace("/srv/origins", tree.toString()));
    }
    environment.remove("AGENT_SYNC_STORE");
    environment.put("XDG_STATE_HOME", state.toString());

    String java =
        Tool.java(Main.class.getName()).stream()
            .map(ShellWord::of)
            .collect(Collectors.joining(" "));
    Checkout.makeExecutable(
        Files.writeString(
            Files.createDirectory(directory.resolve("bin")).resolve("sync-diag"),
            "#!/bin/sh\nexec " + java + " \"$@\"\n"));
  }

  private static List<Path> filesIn(Path folder) throws Exception {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
