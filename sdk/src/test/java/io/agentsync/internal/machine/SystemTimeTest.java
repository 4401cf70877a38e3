package io.agentsync.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Domain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which processes share a clock (SP-11). */
class SystemTimeTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  @TempDir Path directory;

  @Test
  void sp11_withoutAFileThatNamesTheBootACommandDoes() {
    assertThat(SystemTime.domain(absent(), MAX_WAIT, "echo", "5E6FFEBE-0000"))
        .isEqualTo(new Domain("5E6FFEBE-0000", Optional.empty()));
  }

  @Test
  void sp11_noCommandRunsWhereAFileNamesTheBoot() throws Exception {
    Path boot = Files.writeString(directory.resolve("boot_id"), "boot\n");
    Path trace = directory.resolve("trace");

    assertThat(SystemTime.domain(boot, MAX_WAIT, "touch", trace.toString()).boot())
        .isEqualTo("boot");
    assertThat(trace).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false", "no-such-command"})
  void sp11_whereNothingNamesTheBootEachProcessIsADomainOfItsOwn(String command) {
    assertThat(SystemTime.domain(absent(), MAX_WAIT, command)).matches(it -> !it.ofMachine());
  }

  @Test
  void sp11_aCommandThatDoesNotEndIsNotWaitedFor() {
    assertThat(SystemTime.domain(absent(), Duration.ofMillis(1), "cat"))
        .matches(it -> !it.ofMachine());
  }

  private Path absent() {
    return directory.resolve("absent");
  }
}
