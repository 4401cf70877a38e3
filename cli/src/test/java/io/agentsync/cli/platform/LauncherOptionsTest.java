package io.agentsync.cli.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.invocation.ToolDirectory;
import io.agentsync.cli.live.UserEnvironment;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher starts an imitated Java, on a machine with imitated cgroups. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class LauncherOptionsTest {

  private static final String TOLERANT = "-XX:-PrintWarnings -XX:+IgnoreUnrecognizedVMOptions";

  /** Prints its arguments, and writes them into the archive that it is asked to create. */
  private static final String JAVA =
      """
      #!/bin/sh
      echo "$@"
      for word; do
        case $word in -XX:AOTCacheOutput=*) echo "$@" >"${word#*=}" ;; esac
      done
      """;

  /** The claim exists from before the launcher starts Java until the archive is complete. */
  private static final String LAUNCH =
      """
      umask 022
      scripts/sync-diag "$1"
      while ls cache/agent-sync/*.claim >/dev/null 2>&1; do sleep 0.02; done
      """;

  @TempDir Path root;

  @BeforeEach
  void imitateAMachine() throws IOException {
    Checkout checkout = Checkout.in(root);
    checkout.putJarInPlace();
    Files.writeString(
        checkout.launcher(),
        Files.readString(checkout.launcher())
            .replaceAll("/proc/(meminfo|self/cgroup)|/sys/fs/cgroup", root + "$0"));
    Checkout.makeExecutable(write("jdk/bin/java", JAVA));
    write("jdk/release", "JAVA_VERSION=\"25.0.1\"");
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text + "\n");
  }

  private String launch(String subcommand) throws IOException {
    return launch(subcommand, root + "/jdk");
  }

  private String launch(String subcommand, String javaHome) throws IOException {
    return launch(subcommand, javaHome, Map.of());
  }

  private String launch(String subcommand, String javaHome, Map<String, String> variables)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", LAUNCH, "sh", subcommand);
    builder.environment().putAll(variables);
    builder.directory(root.toFile()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", javaHome);
    builder.environment().put("XDG_CACHE_HOME", root + "/cache");
    return new String(builder.start().getInputStream().readAllBytes(), UTF_8);
  }

  private List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("cache/agent-sync"))) {
      return files.filter(it -> it.toString().endsWith(".jsa")).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stats", "sync", "exec", "fanout", "phases", "mcp"})
  void obsoleteOptionsAreToleratedInEverySubcommand(String subcommand) throws IOException {
    assertThat(launch(subcommand)).startsWith(TOLERANT);
  }

  /** A script may delete its working directory before the archive is complete. */
  @Test
  void theArchiveIsCreatedOutsideTheCallersDirectory() throws IOException {
    write("jdk/bin/java", JAVA + "case $* in *AOTCacheOutput*) : >was-here ;; esac");

    launch("stats");

    assertThat(root.resolve("cache/agent-sync/was-here")).exists();
  }

  @Test
  void aRelativeJavaHomeGetsAnArchive() throws IOException {
    launch("stats", "jdk");

    assertThat(archives()).hasSize(1);
  }

  @Test
  void obsoleteOptionsAreToleratedOnWindows() {
    assertThat(Page.ROOT.resolve("scripts/sync-diag.cmd"))
        .content()
        .contains("SYNC_DIAG_TOLERANT=" + TOLERANT, "\"%SYNC_DIAG_JAVA%\" %SYNC_DIAG_TOLERANT% ");
  }

  @ParameterizedTest
  @CsvSource({
    "0::/, memory.max, 268435456, 0",
    "0::/a/b, a/b/memory.max, 268435456, 0",
    "0::/a/b, a/memory.max, 805306368, 0",
    "0::/a/b, a/memory.high, 268435456, 0",
    "0::/a/b, a/b/memory.max, max, 1",
    "0::/a/b, a/b/memory.max, 999997440, 1",
    "0::/a/b, other/memory.max, 268435456, 1",
    "4:memory:/a/b, memory/a/memory.limit_in_bytes, 268435456, 0",
    "'4:cpu,memory:/docker/id', memory/memory.limit_in_bytes, 268435456, 0",
    "4:memory:/docker/id/a/b, memory/a/b/memory.limit_in_bytes, 268435456, 0",
    "4:memory:/, memory/memory.stat, hierarchical_memory_limit 268435456, 0",
    "4:memory:/, memory/memory.stat, cache 4096, 1",
    "4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, 1"
  })
  void noArchiveIsCreatedInASmallCgroup(String group, String file, String limit, int archives)
      throws IOException {
    write("proc/self/cgroup", "9:pids:/other\n" + group);
    write("sys/fs/cgroup/a/b/cgroup.procs", "");
    write("sys/fs/cgroup/memory/a/b/cgroup.procs", "");
    write("sys/fs/cgroup/" + file, limit);

    launch("stats");

    assertThat(archives()).hasSize(archives);
  }

  @Test
  void noArchiveIsCreatedOnASmallMachine() throws IOException {
    write("proc/meminfo", "MemTotal:         480000 kB");

    launch("stats");

    assertThat(archives()).isEmpty();
  }

  @Test
  void anExistingArchiveIsUsedWithLittleMemory() throws IOException {
    launch("stats");
    write("proc/meminfo", "MemTotal:         480000 kB");

    assertThat(launch("stats")).contains("-XX:AOTCache=");
  }

  @Test
  void anArchiveIsNotUsedForAnotherJarWithTheSameDate() throws IOException {
    launch("stats");
    FileTime date = Files.getLastModifiedTime(root.resolve("cli/target/sync-diag.jar"));
    Files.setLastModifiedTime(write("cli/target/sync-diag.jar", "a larger jar"), date);

    assertThat(launch("stats")).doesNotContain("-XX:AOTCache=");
    assertThat(launch("stats")).contains("-XX:AOTCache=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"step", "fanout", "monitor"})
  void aCommandGetsTheCallersVariables_whateverNamesTheLauncherUses(String subcommand)
      throws IOException {
    write("jdk/bin/java", JAVA.replace("for word;", "env; for word;"));
    launch("stats");
    Map<String, String> own = new HashMap<>();
    Pattern.compile("\\b[a-z][a-z_]*\\b")
        .matcher(Files.readString(root.resolve("scripts/sync-diag")))
        .results()
        .forEach(it -> own.put(it.group(), "mine"));

    Map<String, String> seen = new HashMap<>();
    launch(subcommand, root + "/jdk", own)
        .lines()
        .map(it -> it.split("=", 2))
        .filter(it -> it.length == 2)
        .forEach(it -> seen.put(it[0], it[1]));
    UserEnvironment.restore(seen);

    assertThat(own.keySet().stream().filter(it -> !"mine".equals(seen.get(it)))).isEmpty();
  }

  @Test
  void theArchiveHasNoCodeForThisCpu() throws IOException {
    write("jdk/release", "JAVA_VERSION=\"25\"");

    launch("stats");

    assertThat(archives().get(0)).content().contains("-XX:-AOTAdapterCaching");
  }

  @Test
  void newAndExistingArchivesArePrivate() throws IOException {
    write("cache/agent-sync/other.jsa", "classes");

    launch("stats");

    assertThat(archives()).hasSize(2);
    try (Stream<Path> files = Files.list(root.resolve("cache/agent-sync"))) {
      assertThat(files).allSatisfy(it -> assertThat(modeOf(it)).isEqualTo("rw-------"));
    }
  }

  @Test
  void othersMayEnterTheCache_butNotListIt() throws IOException {
    launch("stats");

    assertThat(modeOf(root.resolve("cache"))).isEqualTo("rwxr-xr-x");
    assertThat(modeOf(root.resolve("cache/agent-sync"))).isEqualTo("rwx--x--x");
  }

  @Test
  void aCacheWithTheUsersFilesKeepsItsMode() throws IOException {
    Path cache = write("cache/agent-sync/notes", "mine").getParent();
    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxr-xr-x"));

    launch("stats");

    assertThat(modeOf(cache)).isEqualTo("rwxr-xr-x");
  }

  @Test
  void theCacheGetsTheSameIgnoreFileAsFromTheTool() throws IOException {
    launch("stats");

    assertThat(root.resolve("cache/agent-sync/.gitignore"))
        .hasSameTextualContentAs(
            ToolDirectory.CACHE.prepare(root.resolve("b")).resolve(".gitignore"));
  }

  private static String modeOf(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  @Test
  void onlyAnOldPartialArchiveIsDeleted() throws IOException {
    Path young = write("cache/agent-sync/a.jsa.new.young", "");
    Path old = write("cache/agent-sync/a.jsa.new.old", "");
    Files.setLastModifiedTime(old, FileTime.fromMillis(0));

    launch("stats");

    assertThat(List.of(young, old)).filteredOn(Files::exists).containsExactly(young);
  }
}
