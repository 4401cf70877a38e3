package io.agentsync.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code doctor} reports as missing on each system. */
class PlatformLimitsTest {

  @Test
  void linuxHasNoLimits() {
    assertThat(PlatformLimits.of(OperatingSystem.LINUX, true)).isEmpty();
  }

  @Test
  void onlyWindowsLacksSubcommands() {
    String limit = "exec, fanout, phases, setup and step are not available";

    assertThat(missing(OperatingSystem.WINDOWS, true)).contains(limit);
    assertThat(missing(OperatingSystem.MACOS, true)).doesNotContain(limit);
  }

  @Test
  void r02_aSystemThatCannotIdentifyProcessesSaysSo() {
    assertThat(missing(OperatingSystem.OTHER, false)).anyMatch(it -> it.contains("death"));
    assertThat(missing(OperatingSystem.OTHER, true)).noneMatch(it -> it.contains("death"));
  }

  private static List<String> missing(OperatingSystem system, boolean identifiesProcesses) {
    return PlatformLimits.of(system, identifiesProcesses).orElseThrow().missing();
  }

  @Test
  void aLinuxThatHidesItsProcessesSaysSo() {
    assertThat(missing(OperatingSystem.LINUX, false)).singleElement().asString().contains("death");
  }
}
