package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * Starts {@link MeetingMain} from a class archive, because hundreds of JVM starts are most of a
 * test's cost. The tool's own archive exists only in some builds, and lacks the servers' clients.
 */
final class MeetingLauncher {

  private final Path directory;
  private final Path archive;
  private final String classPath;

  /** Creates the archive with a process that uses a store of the same engine. */
  MeetingLauncher(Path directory, String trainingStore) throws IOException, InterruptedException {
    this.directory = directory;
    this.archive = directory.resolve("classes.jsa");
    this.classPath = packClassPath(directory);
    Process training = start("-XX:ArchiveClassesAtExit=" + archive, trainingStore, "a", "training");
    try (PrintStream in =
        new PrintStream(training.getOutputStream(), true, StandardCharsets.UTF_8)) {
      for (boolean inJob : List.of(true, false)) {
        Meeting alone = new Meeting("training", inJob, inJob, Meeting.Rule.ALL, false);
        in.println("a0.0 call " + alone.format() + " 1200");
        assertThat(training.inputReader().readLine()).startsWith("a0.0 ");
      }
    } finally {
      training.waitFor();
    }
  }

  /** Starts a member, whose log goes to a file with the given name. */
  Process start(String store, String member, String name) throws IOException {
    return start("-XX:SharedArchiveFile=" + archive, store, member, name);
  }

  private Process start(String archiveOption, String store, String member, String name)
      throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Duser.home=" + System.getProperty("user.home"),
            "-Xmx64m",
            "-Xlog:disable",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=5",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            archiveOption,
            "-cp",
            classPath,
            MeetingMain.class.getName(),
            store,
            member)
        .redirectError(directory.resolve(name + ".log").toFile())
        .start();
  }

  /** Returns this JVM's class path with a jar for each directory, as an archive requires. */
  private static String packClassPath(Path directory) {
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    List<String> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (Files.isRegularFile(Path.of(entry))) {
        jars.add(entry);
      } else if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
        String jar = directory.resolve(jars.size() + ".jar").toString();
        assertThat(tool.run(System.out, System.err, "c0Mf", jar, "-C", entry, ".")).isZero();
        jars.add(jar);
      }
    }
    return String.join(File.pathSeparator, jars);
  }
}
