package io.agentsync.cli.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of classes that the launcher of an installed package keeps in the user's cache. */
@Tag("full-size-only")
class ClassArchiveIT {

  private static final String ARCHIVE = ".*\\.jsa";

  @TempDir Path directory;
  private Path launcher;
  private Path jar;
  private Path cache;

  @BeforeEach
  void install() throws IOException {
    launcher = Files.createDirectories(directory.resolve("bin")).resolve("sync-diag");
    Files.copy(Page.ROOT.resolve("scripts").resolve("sync-diag"), launcher);
    Checkout.makeExecutable(launcher);
    jar = Files.createDirectories(directory.resolve("lib")).resolve("sync-diag.jar");
    Files.copy(Path.of("target", "sync-diag.jar"), jar);
    cache = Files.createDirectories(directory.resolve("cache").resolve("agent-sync"));
  }

  @Test
  void twoCallsAtOnceMakeOneArchive_andLaterCallsUseIt() throws Exception {
    try (WatchService made = watch()) {
      Process first = start(directory.resolve("cache"));
      Process second = start(directory.resolve("cache"));
      assertAnswers(first);
      assertAnswers(second);
      awaitArchive(made);
    }
    assertThat(archives()).hasSize(1);
    assertAnswers(start(directory.resolve("cache")));
    assertThat(archives()).hasSize(1);
  }

  @Test
  void aRebuiltJarGetsANewArchive() throws Exception {
    try (WatchService made = watch()) {
      assertAnswers(start(directory.resolve("cache")));
      awaitArchive(made);
      FileTime old = Files.getLastModifiedTime(archives().get(0));
      Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
      assertAnswers(start(directory.resolve("cache")));
      while (archives().isEmpty() || Files.getLastModifiedTime(archives().get(0)).equals(old)) {
        awaitChange(made);
      }
    }
  }

  @Test
  void anArchiveIsRemovedWhenItsJarHasGone() throws Exception {
    Path old = Files.writeString(cache.resolve("old.jsa"), "classes");
    Files.writeString(cache.resolve("old.jsa.jar"), directory.resolve("gone.jar") + "\n");
    Files.writeString(cache.resolve("old.jsa.java"), "17\n/usr/bin/java\n");
    try (WatchService made = watch()) {
      assertAnswers(start(directory.resolve("cache")));
      while (Files.exists(old)) {
        awaitChange(made);
      }
    }
  }

  @Test
  void aCacheThatCannotBeWrittenChangesNoAnswer() throws Exception {
    assertAnswers(start(Path.of("/dev/null")));
  }

  @Test
  void aDamagedArchiveChangesNoAnswer() throws Exception {
    try (WatchService made = watch()) {
      assertAnswers(start(directory.resolve("cache")));
      awaitArchive(made);
    }
    Path archive = archives().get(0);
    Files.delete(archive);
    Files.writeString(archive, "damaged");
    assertAnswers(start(directory.resolve("cache")));
  }

  private Process start(Path cacheHome) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(launcher.toString(), "--version").redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", cacheHome.toString());
    return builder.start();
  }

  private static void assertAnswers(Process call) throws Exception {
    String said = new String(call.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(call.waitFor()).as(said).isZero();
    assertThat(said).matches("sync-diag .+\nJava .+\n(Commit .+ \\([0-9-]{10}\\)\n)?");
  }

  private WatchService watch() throws IOException {
    WatchService changes = cache.getFileSystem().newWatchService();
    cache.register(
        changes, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
    return changes;
  }

  /** Waits until all archives are complete. */
  private void awaitArchive(WatchService changes) throws Exception {
    while (archives().isEmpty() || !complete()) {
      awaitChange(changes);
    }
  }

  private static void awaitChange(WatchService changes) throws InterruptedException {
    assertThat(changes.poll(1, TimeUnit.MINUTES)).isNotNull().matches(key -> key.reset());
  }

  private boolean complete() throws IOException {
    for (Path archive : archives()) {
      if (Files.size(archive) == 0) {
        return false;
      }
    }
    return true;
  }

  private List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(cache)) {
      return files.filter(file -> file.getFileName().toString().matches(ARCHIVE)).toList();
    }
  }
}
