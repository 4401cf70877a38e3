package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.testing.Installed;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Builds the tool of a released commit from the Git history, and caches its jars. */
public final class ReleasedBuild {

  private static final Path CACHE = Page.ROOT.resolve("cli/target/released");
  private static final String JAR = "sync-diag.jar";

  private ReleasedBuild() {}

  /**
   * Returns the runnable jar, which includes the library, and finds the engines' jars beside it.
   * Skips the test if the jar is not cached, and this machine lacks the commit or a program to
   * build it.
   *
   * @param scratch an empty directory for the build. It should be outside the checkout, where tests
   *     that search the sources cannot find a second copy of them.
   */
  public static synchronized Path jar(String commit, Path scratch)
      throws IOException, InterruptedException {
    Path jar = CACHE.resolve(commit).resolve(JAR);
    if (Files.exists(jar)) {
      return jar;
    }
    Installed.assumeInstalled("git", "tar", "mvn");
    Path lock = Files.createDirectories(CACHE).resolve(commit + ".lock");
    // The tests run in two JVMs, and the second one waits for the build of the first.
    try (FileChannel channel =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock unused = channel.lock()) {
      if (!Files.exists(jar)) {
        build(commit, scratch);
      }
    }
    return jar;
  }

  private static void build(String commit, Path scratch) throws IOException, InterruptedException {
    Path log = scratch.resolve("build.log");
    assumeTrue(
        run(Page.ROOT, log, List.of("git", "cat-file", "-e", commit + "^{commit}")) == 0,
        "needs the commit " + commit + " in the Git history");

    Path source = Files.createDirectory(scratch.resolve("source"));
    String archive = scratch.resolve("source.tar").toString();
    require(Page.ROOT, log, List.of("git", "archive", "-o", archive, commit));
    require(source, log, List.of("tar", "-xf", archive));
    require(source, log, maven());

    // The tool's jar comes last, because it marks the cache as complete.
    Path cache = Files.createDirectories(CACHE.resolve(commit));
    for (String name : List.of("sync-diag-postgresql.jar", "sync-diag-zookeeper.jar", JAR)) {
      Path copy = Files.createTempFile(cache, name, ".tmp");
      Files.copy(
          source.resolve("cli/target").resolve(name), copy, StandardCopyOption.REPLACE_EXISTING);
      Files.move(copy, cache.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static List<String> maven() {
    List<String> command =
        new ArrayList<>(List.of("mvn", "-q", "-B", "-ntp", "-pl", "cli", "-am", "package"));
    command.addAll(List.of("-DskipChecks", "-DskipTests", "-Dmaven.test.skip"));
    // Surefire names the repository of the build that runs this test.
    String repository = System.getProperty("localRepository");
    if (repository != null) {
      command.add("-Dmaven.repo.local=" + repository);
    }
    return command;
  }

  private static void require(Path directory, Path log, List<String> command)
      throws IOException, InterruptedException {
    assertThat(run(directory, log, command))
        .as("%s printed:%n%s", command, Files.readString(log))
        .isZero();
  }

  private static int run(Path directory, Path log, List<String> command)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("HOME", TestHome.OF_DEVELOPER);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    // The build ends before the C2 compiler would pay off.
    builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (a, b) -> a + " " + b);
    Process process = builder.start();
    try {
      return process.waitFor();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
