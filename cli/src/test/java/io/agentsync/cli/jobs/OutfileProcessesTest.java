package io.agentsync.cli.jobs;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --outfile} in a process of its own, with redirections and kills. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class OutfileProcessesTest {

  private static final int KILLED = 137;

  private static final String[] BATCH = {
    "fanout", "f", "--job=j", "--outfile=de/{}", "sh", "-c", "echo $0 of $(cat \"$1\")", "{}"
  };

  @TempDir Path directory;

  /** Runs a script in which "$@" is the tool. */
  private int shell(Path in, String script, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    command.addAll(Tool.command(in.resolve("store"), arguments));
    return new ProcessBuilder(command)
        .directory(in.toFile())
        .redirectErrorStream(true)
        .redirectOutput(in.resolve("output").toFile())
        .start()
        .waitFor();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/dev/stdout >>log", "/dev/stderr 2>>log", "/dev/fd/7 7>>log"})
  void aDescriptorKeepsWhatIsInItsFile(String redirection) throws Exception {
    Files.writeString(directory.resolve("log"), "before\n");

    shell(
        directory, "echo a | \"$@\" --outfile " + redirection + " echo", "fanout", "f", "--job=j");

    assertThat(directory.resolve("log")).hasContent("before\na\n");
  }

  @Test
  void aDescriptorThatIsOnlyOpenForReadingIsRefused() throws Exception {
    Files.writeString(directory.resolve("input"), "mine");

    shell(directory, "echo a | \"$@\" --outfile /dev/fd/7 echo 7<input", "fanout", "f", "--job=j");

    assertThat(directory.resolve("input")).hasContent("mine");
    assertThat(directory.resolve("output")).content().contains("is not open for writing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--outfile=de/a.txt", "--outfile=de/{}.txt", "--results-dir=de"})
  void aReplacedFileKeepsItsAcl(String option) throws Exception {
    Path file = sharedWithOneUser();

    run(directory, "fanout", "f", "--job=j", option, "echo");

    assertThat(file).content().startsWith("a\n");
    shell(directory, "getfacl -cn de/a.txt");
    assertThat(directory.resolve("output")).content().contains("user:1234:r--\ngroup::---\n");
  }

  @Test
  void aCopyIsOutOfReachUntilItHasItsAcl() throws Exception {
    assumeTrue(shell(directory, "strace -o /dev/null true") == 0, "needs strace");
    sharedWithOneUser();
    String script =
        "echo a | strace -f -o /dev/null -e trace=fsetxattr -e inject=fsetxattr:signal=KILL \"$@\"";

    assertThat(shell(directory, script, "fanout", "f", "--job=j", "--outfile=de/a.txt", "echo"))
        .isEqualTo(KILLED);

    shell(directory, "find de -mindepth 1 -maxdepth 1 -perm /077");
    assertThat(directory.resolve("output")).hasContent("de/a.txt");
  }

  /** The first calls set a file's times, which a share refuses. The second create a directory. */
  @ParameterizedTest
  @CsvSource({"/utime, user:1234:r--", "/^mkdir, group::---"})
  void aFileIsReplacedOnAMountThatRefusesSomeCalls(String calls, String entry) throws Exception {
    Path file = sharedWithOneUser();
    run(directory, "fanout", "f", "--job=j", "echo");

    shell(directory, refusing(calls), "jobs", "--outfile=de/a.txt");

    assertThat(file).content().contains("1 job");
    shell(directory, "getfacl -cn de/a.txt");
    assertThat(directory.resolve("output")).content().contains(entry).doesNotContain("group::r");
  }

  @Test
  void theOldContentNeedsNoRoom() throws Exception {
    Path file = sharedWithOneUser();
    Files.write(file, new byte[4 << 20]);

    shell(
        directory,
        "ulimit -f 2048; echo a | \"$@\"",
        "fanout",
        "f",
        "--job=j",
        "--outfile=de/a.txt",
        "echo");

    assertThat(file).hasSize(2);
    shell(directory, "getfacl -cn de/a.txt");
    assertThat(directory.resolve("output")).content().contains("user:1234:r--\ngroup::---\n");
  }

  @ParameterizedTest
  @CsvSource({"rw-rw-r--, rw----r--, 1", "rw-------, rw-------, 0"})
  void aBatchThatCannotCopyPermissionsDropsTheGroupAndWarnsOnce(
      String before, String after, int warnings) throws Exception {
    run(directory, "fanout", "f", "--job=j", "--outfile=de/{}", "echo");
    try (Stream<Path> files = Files.list(directory.resolve("de"))) {
      for (Path file : files.toList()) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(before));
      }
    }
    Path cp = Files.createDirectory(directory.resolve("bin")).resolve("cp");
    Checkout.makeExecutable(Files.writeString(cp, "#!/bin/sh\nexit 1\n"));
    String script = "PATH=$PWD/bin:$PATH; printf 'a\\nb\\nc\\n' | " + refusing("/utime");

    shell(directory, script, "fanout", "f", "--job=k", "--outfile=de/{}", "echo", "new");

    Path last = directory.resolve("de/c");
    assertThat(last).hasContent("new c");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(last))).isEqualTo(after);
    assertThat(Files.readAllLines(directory.resolve("output")))
        .filteredOn(line -> line.contains("cannot copy the permissions"))
        .hasSize(warnings);
  }

  /** Returns a script that runs the tool, for which some system calls fail. */
  private String refusing(String calls) throws Exception {
    assumeTrue(shell(directory, "strace -o /dev/null true") == 0, "needs strace");
    return "strace -f --seccomp-bpf -o /dev/null -e trace=%1$s -e inject=%1$s:error=EPERM \"$@\""
        .formatted(calls);
  }

  private Path sharedWithOneUser() throws Exception {
    assumeInstalled("setfacl");
    Path file = Files.createDirectory(directory.resolve("de")).resolve("a.txt");
    Files.writeString(file, "old");
    assumeTrue(
        shell(directory, "setfacl --set u::rw,u:1234:r,g::-,o::- de/a.txt") == 0, "needs ACLs");
    return file;
  }

  /** A write becomes visible only through one of these calls. */
  @ParameterizedTest
  @ValueSource(strings = {"/^rename", "/^link"})
  void aKillAtEachWriteLosesNoCorrection(String calls) throws Exception {
    assumeTrue(shell(directory, "strace -o /dev/null true") == 0, "needs strace");
    int kills = 0;
    for (int number = 1; ; number++) {
      Path tree = treeWithCorrections(number);
      String script =
          "printf 'a\\nb\\nc\\n' | strace -f -o /dev/null -e trace=%1$s -e inject=%1$s:signal=KILL:when=%2$d \"$@\""
              .formatted(calls, number);

      int code = shell(tree, script, batch(tree));
      if (code != KILLED) {
        assertThat(code).as(Files.readString(tree.resolve("output"))).isZero();
        break;
      }
      kills++;
      run(tree, batch(tree));

      assertThat(tree.resolve("de").toFile().list((in, name) -> !name.startsWith(".")))
          .containsExactlyInAnyOrder("a", "b", "b.bak", "c");
      assertThat(tree.resolve("de/a")).hasContent("my a");
      assertThat(tree.resolve("de/b.bak")).hasContent("my b");
      assertThat(tree.resolve("de/b")).hasContent("b of today");
      assertThat(tree.resolve("de/c")).hasContent("c of today");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tree.resolve("de/b"))))
          .isEqualTo("rw-------");
    }
    assertThat(kills).isPositive();
  }

  @Test
  void anEditWhileTheOtherResultsAreWrittenIsKept() throws Exception {
    assumeTrue(shell(directory, "strace -o /dev/null true") == 0, "needs strace");
    Path tree = treeWithCorrections(0);
    // The batch pauses after it has made the backup of b, and has yet to write c.
    String script =
        """
        (until [ -e de/b.bak ]; do sleep 0.05; done; echo my c >de/c) &
        printf 'a\\nb\\nc\\n' | strace -f -o /dev/null -P de/b.bak -P "$PWD/de/b.bak" -e trace=/^link -e inject=/^link:delay_exit=2s "$@"
        """;

    assertThat(shell(tree, script, batch(tree))).isZero();

    assertThat(tree.resolve("de/c.bak")).hasContent("my c");
  }

  /** The files a and b have been corrected, and b and c are about to get new results. */
  private Path treeWithCorrections(int number) throws IOException {
    Path tree = Files.createDirectory(directory.resolve("tree" + number));
    Files.writeString(tree.resolve("day"), "yesterday");
    run(tree, batch(tree));
    Files.writeString(tree.resolve("de/a"), "my a");
    Files.setPosixFilePermissions(
        Files.writeString(tree.resolve("de/b"), "my b"),
        PosixFilePermissions.fromString("rw-------"));
    Files.writeString(tree.resolve("day"), "today");
    run(tree, "redo", "f", "b", "c", "--job=j");
    return tree;
  }

  private static String[] batch(Path tree) {
    List<String> words = new ArrayList<>(List.of(BATCH));
    words.add(1, "--changed=keep");
    words.add(tree.resolve("day").toString());
    return words.toArray(String[]::new);
  }

  private static void run(Path tree, String... arguments) {
    Tool.Ran ran =
        Tool.on(tree.resolve("store"))
            .inDirectory(tree)
            .reading(
                new ByteArrayInputStream("a\nb\nc\n".getBytes(StandardCharsets.UTF_8)), arguments);
    assertThat(ran.code()).as(ran.err()).isZero();
  }
}
