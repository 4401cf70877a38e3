package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Language;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.SyncOptions;
import io.agentsync.testing.Installed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The tool without disk space, permissions, file descriptors or a reader of its output. The tests
 * that start a process also run it in a locale that translates the system's errors.
 */
@Timeout(120)
@Tag("needs-time")
class ScarceTest {

  @TempDir Path directory;
  private final List<Path> mounts = new ArrayList<>();

  static List<Language> languages() {
    return Language.sample();
  }

  @AfterEach
  void unmount() throws Exception {
    for (Path mount : mounts) {
      run("umount", "-l", mount.toString());
    }
  }

  @Test
  void aFullDiskIsReported_andTheStoreStaysReadable() throws Exception {
    Path disk = tmpfs("size=256k");
    Path store = disk.resolve("store");
    try (TestStore points = new TestStore(store)) {
      points.completed("p");
    }
    fill(disk);
    byte[] before = Files.readAllBytes(store.resolve("syncpoints").resolve("p.jsonl"));
    Ran ran = Tool.on(store).run("sync", "q", "--agent", "a", "--with", "a");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains(store.toString(), "No space left on device");
    assertThat(Tool.on(store).run("list").out()).contains("COMPLETED  p ");
    assertThat(Tool.on(store).run("explain", "p").code()).isZero();
    Ran doctor = Tool.on(store).run("doctor");
    assertThat(doctor.code()).isEqualTo(1);
    assertThat(doctor.out()).contains("0 MiB free", "No space left on device");
    assertThat(Files.readAllBytes(store.resolve("syncpoints").resolve("p.jsonl")))
        .isEqualTo(before);
    assertThat(leftovers(store)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ENGLISH, 10", "GERMAN, 70000"})
  void aBatchWaitsForSpace_withOneNote(Language language, int size) throws Exception {
    Said said = batchOnAFullDisk(language, size, "30m", "1");

    assertThat(said.out()).hasLineCount(2).contains("the store is full").endsWith("\n0 0 60\n");
  }

  @Test
  @Tag("full-size-only")
  void aBatchKeepsItsResultsForLongerThanItsTimeout() throws Exception {
    assertThat(batchOnAFullDisk(Language.ENGLISH, 70_000, "5s", "40").out())
        .doesNotContain("\tat ")
        .endsWith("\n0 0 60\n");
  }

  /**
   * Runs 60 commands, of which the fifth fills the disk. The last line has the exit code, the calls
   * while the disk was full, and all calls.
   */
  private Said batchOnAFullDisk(Language language, int size, String timeout, String seconds)
      throws Exception {
    tmpfs("size=16m");
    String script =
        """
        cd '%s'; : >err
        seq 60 | "$@" 2>err >/dev/null &
        until grep -q 'is full' err || ! kill -0 $!; do sleep 0.1; done
        before=$(wc -l <calls); sleep %s; meanwhile=$(($(wc -l <calls) - before))
        rm disk/ballast; wait $!; code=$?
        cat err; echo $code $meanwhile $(wc -l <calls)
        """;
    String work =
        "echo $1 >>calls; [ $1 != 5 ] || cat /dev/zero 2>&- >disk/ballast; yes | head -c $0";
    return java(
        language,
        script.formatted(directory, seconds),
        MAIN,
        "fanout",
        "b",
        "--store=disk/store",
        "--job=j",
        "-P1",
        "--timeout",
        timeout,
        "sh",
        "-c",
        work,
        size);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aDeliveryWaitsForInodes(Language language) throws Exception {
    Path disk = tmpfs("size=16m,nr_inodes=100");
    try (TestStore points = new TestStore(disk.resolve("store"))) {
      points.completed("p");
    }
    String script =
        """
        cd '%s'; : >err; mkdir disk/ballast; touch disk/ballast/{1..100} 2>/dev/null
        "$@" --store=disk/store deliver g --agent a 2>err >/dev/null &
        until [ -s err ] || ! kill -0 $!; do sleep 0.1; done
        rm -r disk/ballast; wait $!; code=$?
        cat err; exit $code
        """;

    Said said = java(language, script.formatted(directory), MAIN);

    assertThat(said.out()).contains(language.noSpace());
    assertThat(said.code()).as(said.out()).isZero();
  }

  @Test
  void aJournalThatAFullDiskLeftEmptyIsNotDamaged() throws Exception {
    Path disk = tmpfs("size=256k");
    Path journal = disk.resolve("store/syncpoints/q.jsonl");
    try (TestStore points = new TestStore(disk.resolve("store"))) {
      points.completed("p");
      Files.createFile(journal);
      fill(disk);

      assertThatThrownBy(() -> points.completed("q")).hasMessageContaining("No space left");
    }
    Files.setLastModifiedTime(journal, FileTime.fromMillis(0));
    assertThat(Tool.on(disk.resolve("store")).run("list").code()).isZero();
  }

  @Test
  void cleanupDeletesHistoryOnAFullDisk() throws Exception {
    Path disk = tmpfs("size=256k");
    Path store = disk.resolve("store");
    try (TestStore points = new TestStore(store)) {
      SyncOptions large = SyncOptions.builder().payload("x".repeat(50_000)).build();
      points.synchronizer().joinOrCreateSyncPoint("old", "a", Set.of("a"), large).get();
      points.synchronizer().cleanupSyncPoint("old");
      points.completed("new");
    }
    fill(disk);
    Path history = store.resolve("history/syncpoints/old");
    assertThat(history).exists();
    Ran ran = Tool.on(store).run("cleanup", "--history-older-than", "0s");
    assertThat(ran.err()).isEmpty();
    assertThat(ran.code()).isZero();
    assertThat(history).doesNotExist();
    assertThat(store.resolve("syncpoints").toFile().list()).containsExactly(".gitignore");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cleanupDeletesTheHistoryOfJobsOnAFullDisk(boolean movedBefore) throws Exception {
    Path disk = tmpfs("size=512k");
    Path store = disk.resolve("store");
    Tool tool = Tool.on(store);
    for (String job : List.of("completed", "canceled", "failed")) {
      tool.run(
          "--job",
          job,
          "deliver",
          "g",
          "--agent",
          "a",
          "--payload",
          '"' + "x".repeat(50_000) + '"');
    }
    tool.run(
        "--job", "completed", "gather", "g", "--agent", "lead", "--from", "a", "--timeout", "20s");
    tool.run(
        "--job", "failed", "gather", "g", "--agent", "lead", "--from", "a,b", "--timeout", "1ms");
    tool.run("--job", "canceled", "cancel");
    if (movedBefore) {
      assertThat(tool.run("cleanup", "--state=completed,error").out()).contains("3 jobs");
    }
    fill(disk);

    Ran ran = tool.run("cleanup", "--state=completed,error", "--history-older-than", "0s");

    assertThat(ran.err()).isEmpty();
    assertThat(ran.out()).contains(movedBefore ? "Deleted: 3 past jobs" : "Deleted: 3 jobs");
    assertThat(store.resolve("runs").toFile().list()).containsExactly(".gitignore");
  }

  @Test
  void aReadOnlyDiskIsReported() throws Exception {
    Path disk = tmpfs("size=1m");
    Path store = disk.resolve("store");
    try (TestStore points = new TestStore(store)) {
      points.completed("p").waiting("q");
    }
    assertThat(run("mount", "-o", "remount,ro", disk.toString())).isZero();
    for (String[] call :
        new String[][] {
          {"sync", "r", "--agent", "a", "--with", "a"}, {"force", "q"}, {"cleanup"}, {"wait", "q"}
        }) {
      Ran ran = Tool.on(store).run(call);
      assertThat(ran.code()).as(call[0]).isEqualTo(4);
      assertThat(ran.err()).as(call[0]).contains(store.toString(), "Read-only file system");
    }
    for (String call : new String[] {"list", "diagnose p", "explain p", "stats"}) {
      assertThat(Tool.on(store).run(call.split(" ", -1)).code()).as(call).isZero();
    }
    Ran doctor = Tool.on(store).run("doctor");
    assertThat(doctor.code()).isEqualTo(1);
    assertThat(doctor.out()).contains("is read-only for you, so writing was not tested");
  }

  @ParameterizedTest
  @MethodSource("languages")
  void withoutFileDescriptorsTheStoreIsNotCalledEmpty(Language language) throws Exception {
    Path store = directory.resolve("store");
    try (TestStore points = new TestStore(store)) {
      points.completed("p");
    }
    Said said =
        java(language, FEW_DESCRIPTORS + " </dev/null", "io.agentsync.cli.StarvedTool", store);
    assertThat(said.code()).as(said.out()).isZero();
    List<String> lines = said.out().lines().toList();
    String found = lines.get(0);
    assertThat(found).startsWith("p\tCOMPLETED");
    assertThat(lines.get(lines.size() - 1)).isEqualTo(found);
    // At which file it ends depends on what Java itself has open.
    assertThat(lines.subList(2, lines.size() - 1))
        .isNotEmpty()
        .allMatch(line -> line.contains("cannot be"));
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aLackOfDescriptorsIsRetried_unlikeAWrongPath(Language language) throws Exception {
    Said said =
        java(language, FEW_DESCRIPTORS, StarvedWriter.class.getName(), directory.resolve("store"));

    assertThat(said.out().lines()).containsExactly("true", "false", "true", "false");
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aFullOutputDeviceExitsWith4(Language language) throws Exception {
    assumeTrue(Files.exists(Path.of("/dev/full")), "needs /dev/full");
    Path store = directory.resolve("store");
    try (TestStore points = new TestStore(store)) {
      points.completed("p");
    }
    Said said = java(language, "exec \"$@\" --store '%s' list >/dev/full".formatted(store), MAIN);
    assertThat(said.code()).isEqualTo(4);
    assertThat(said.out())
        .isEqualTo("sync-diag: cannot write the output: " + language.noSpace() + "\n");
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aClosedPipeExitsWith0(Language language) throws Exception {
    Path store = directory.resolve("store");
    try (TestStore points = new TestStore(store)) {
      for (int i = 0; i < 300; i++) {
        points.ready("a-point-with-a-long-name-so-that-the-pipe-is-full-" + "x".repeat(60) + i);
      }
    }
    String script = "\"$@\" --store '%s' explain %s | true; echo ${PIPESTATUS[0]}";
    Said said =
        java(
            language,
            script.formatted(
                store, "a-point-with-a-long-name-so-that-the-pipe-is-full-" + "x".repeat(60) + 1),
            MAIN);
    assertThat(said.out()).isEqualTo("0\n");
    Said list =
        java(
            language,
            "\"$@\" --store '%s' list | head -n 1; echo ${PIPESTATUS[0]}".formatted(store),
            MAIN);
    assertThat(list.out()).isEqualTo("Store: " + store + "\n0\n");
  }

  @ParameterizedTest
  @CsvSource({"full, 4", "closed, 0"})
  void aNonBlockingPipeIsNotClosedJustBecauseItIsFull(String state, int code) throws Exception {
    Installed.assumeInstalled("python3");
    String script =
        """
        exec python3 -c '
        import os, subprocess, sys
        reader, writer = os.pipe()
        os.set_blocking(writer, False)
        os.write(writer, bytes(1 << 21))
        if "%s" == "closed": os.close(reader)
        sys.exit(subprocess.call(sys.argv[1:], stdout=writer))' "$@"
        """;

    assertThat(java(Language.GERMAN, script.formatted(state), MAIN, "--help").code())
        .isEqualTo(code);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aClosedPipeDoesNotHideAFailure(Language language) throws Exception {
    String call =
        "\"$@\" --store '%s' %%s | true; echo ${PIPESTATUS[0]}"
            .formatted(directory.resolve("store"));

    assertThat(
            java(language, call.formatted("sync p --agent a --with b --timeout 100ms"), MAIN).out())
        .contains("timed out")
        .endsWith("1\n");
    assertThat(java(language, call.formatted("stats --check"), MAIN).out()).endsWith("1\n");
  }

  private static final String MAIN = "io.agentsync.cli.Main";

  /** A compiler thread may open a cgroup's file, and free its descriptor later. */
  private static final String FEW_DESCRIPTORS = "ulimit -n 256; exec \"$1\" -Xint \"${@:2}\"";

  private record Said(int code, String out) {}

  private Said java(Language language, String script, String main, Object... arguments)
      throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", "-c", script, "bash"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", main));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    language.select(builder.environment(), directory.resolve("locales"));
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Said(process.waitFor(), out);
  }

  private Path tmpfs(String options) throws Exception {
    Path mount = Files.createDirectory(directory.resolve("disk"));
    boolean mounted =
        System.getProperty("os.name").equals("Linux")
            && run("mount", "-t", "tmpfs", "-o", options + ",mode=0700", "tmpfs", mount.toString())
                == 0;
    assumeTrue(mounted, "needs the right to mount");
    mounts.add(mount);
    return mount;
  }

  private static void fill(Path disk) throws IOException {
    Path ballast = disk.resolve("ballast");
    byte[] page = new byte[4096];
    try (OutputStream out = Files.newOutputStream(ballast)) {
      while (true) {
        out.write(page);
      }
    } catch (IOException full) {
      assertThat(full).hasMessageContaining("No space left");
    }
  }

  private static List<Path> leftovers(Path store) throws IOException {
    try (Stream<Path> all = Files.walk(store)) {
      return all.filter(path -> path.toString().contains("trial-")).toList();
    }
  }

  private static int run(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
