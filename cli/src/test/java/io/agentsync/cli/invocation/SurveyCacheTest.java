package io.agentsync.cli.invocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SurveyCacheTest {

  private static final byte[] CONTENT = {1, 2, 3};

  @TempDir private Path directory;

  private SurveyCache in(Path cache) {
    return SurveyCache.of(Map.of("XDG_CACHE_HOME", cache.toString())).orElseThrow();
  }

  @Test
  void filesAreReplaced() {
    in(directory).replace("a", new byte[5]);
    in(directory).replace("a", CONTENT);
    assertThat(in(directory).read("a")).isEqualTo(CONTENT);
    assertThat(in(directory).read("b")).isEmpty();
    assertThat(in(directory).file("a")).exists();
    assertThat(directory.resolve("agent-sync")).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  void aFileThatNoCallHasWrittenIsNotRead() throws IOException {
    Files.createDirectory(directory.resolve("agent-sync"));
    try (RandomAccessFile file = new RandomAccessFile(in(directory).file("a").toFile(), "rw")) {
      file.setLength(3_000_000_000L);
    }
    assertThat(in(directory).read("a")).isEmpty();
  }

  @Test
  void withoutAPathThereIsNoCache() {
    assertThat(SurveyCache.of(Map.of("XDG_CACHE_HOME", "/\0"))).isEmpty();
  }

  @Test
  void aDirectoryThatCannotBeWrittenIsNoError() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    in(file).replace("a", CONTENT);
    assertThat(in(file).read("a")).isEmpty();
  }

  @Test
  void anotherBuildReadsNothingOfThisOne() {
    new SurveyCache(directory, "1").replace("a", CONTENT);
    assertThat(new SurveyCache(directory, "2").read("a")).isEmpty();
  }

  @Test
  void aChangeOfAnyJarMakesAnotherBuild() throws IOException {
    List<Path> jars =
        List.of(Files.createFile(directory.resolve("a")), Files.createFile(directory.resolve("b")));
    String before = SurveyCache.buildOf(jars).orElseThrow();

    Files.write(jars.get(1), CONTENT);

    assertThat(SurveyCache.buildOf(jars)).get().isNotEqualTo(before);
  }

  @Test
  void aChangeInADirectoryOfClassesMakesAnotherBuild() throws IOException {
    Path file = Files.createFile(Files.createDirectory(directory.resolve("io")).resolve("A.class"));
    String before = SurveyCache.buildOf(List.of(directory)).orElseThrow();

    Files.write(file, CONTENT);

    assertThat(SurveyCache.buildOf(List.of(directory))).get().isNotEqualTo(before);
  }

  @Test
  void aBuildWhoseFilesCannotBeFoundIsUnknown() {
    assertThat(SurveyCache.buildOf(List.of(directory, directory.resolve("gone.jar")))).isEmpty();
  }

  @Test
  void theOldestFilesMakeRoom() throws IOException {
    SurveyCache cache = in(directory);
    for (int i = 0; i <= SurveyCache.MOST_FILES; i++) {
      cache.replace("store-" + i, CONTENT);
      Files.setLastModifiedTime(cache.file("store-" + i), FileTime.fromMillis(1000L * i));
    }
    assertThat(cache.read("store-0")).isEmpty();
    assertThat(cache.read("store-1")).isEqualTo(CONTENT);
  }

  @Test
  void theTotalSizeIsBounded() throws IOException {
    Path left = Files.createDirectory(directory.resolve("agent-sync")).resolve("store-1.new");
    try (RandomAccessFile file = new RandomAccessFile(left.toFile(), "rw")) {
      file.setLength(300_000_000L);
    }
    Files.setLastModifiedTime(left, FileTime.fromMillis(0));
    in(directory).replace("store-2", CONTENT);
    assertThat(left).doesNotExist();
  }
}
