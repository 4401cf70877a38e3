package io.agentsync.cli.invocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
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
    assertThat(directory.resolve("agent-sync/a")).exists();
    assertThat(directory.resolve("agent-sync")).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  void aFileThatNoCallHasWrittenIsNotRead() throws IOException {
    Files.createDirectory(directory.resolve("agent-sync"));
    try (RandomAccessFile file = new RandomAccessFile(directory + "/agent-sync/a", "rw")) {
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
}
