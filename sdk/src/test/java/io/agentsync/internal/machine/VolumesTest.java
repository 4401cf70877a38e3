package io.agentsync.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shares appear here only as text, so no test contacts a server. */
class VolumesTest {

  private static String notAsked(String drive) {
    throw new AssertionError("asked about " + drive);
  }

  @Test
  void aUncPathIsOnAShare() {
    assertThat(WindowsVolumes.share("\\\\server\\my team\\store", "C:", VolumesTest::notAsked))
        .contains("\\\\server\\my team");
  }

  @Test
  void aMappedDriveIsOnAShare_inAnyLanguage() {
    UnaryOperator<String> netUse =
        drive -> "Lokaler Name  " + drive + "\r\nRemotename    \\\\server\\team \r\nStatus  OK\r\n";

    assertThat(WindowsVolumes.share("Z:\\store", "C:", netUse)).contains("\\\\server\\team");
  }

  @Test
  void aDriveThatIsNotMappedIsLocal() {
    assertThat(WindowsVolumes.share("D:\\store", "C:", drive -> "")).isEmpty();
  }

  @Test
  void theSystemDriveIsLocalWithoutAsking() {
    assertThat(WindowsVolumes.share("c:\\store", "C:", VolumesTest::notAsked)).isEmpty();
  }

  @Test
  void theWorkingDirectoryIsLocal() {
    assertThat(Volumes.ofPlatform().share(Path.of("not", "yet"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exfat", "msdos", "fat", "fat32"})
  void fatIsUnsafeExceptOnLinux(String type) {
    assertThat(Volumes.ofPlatform().isUnsafe(type))
        .isEqualTo(OperatingSystem.CURRENT != OperatingSystem.LINUX);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apfs", "ntfs", "ext4"})
  void theSystemsOwnFileSystemsAreSafe(String type) {
    assertThat(Volumes.ofPlatform().isUnsafe(type)).isFalse();
  }
}
