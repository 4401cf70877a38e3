package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.machine.FileSemantics;
import io.agentsync.internal.machine.Volumes;
import io.agentsync.internal.machine.WakeUps;
import io.agentsync.model.Check;
import io.agentsync.model.Check.Grade;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code doctor} says where a platform offers less. */
class DirectoryCheckupTest {

  private static final WakeUps POLLING = new WakeUps(102, false);

  @TempDir Path directory;

  @Test
  void aGoodDirectoryHasNoProblemOnThisPlatform() {
    DirectoryLayout layout = new DirectoryLayout(directory);
    DirectorySettings.create(layout.settings(), Durability.POWER);

    List<Check> checks = new DirectoryCheckup(layout, new OwnFiles()).run();

    assertThat(checks).noneMatch(check -> check.grade() == Grade.PROBLEM);
    assertThat(checks).extracting(Check::found).contains("file locks work between processes");
  }

  @Test
  void permissionsThatCannotBeCheckedDoNotPass() throws IOException {
    Assumptions.assumeFalse(FileSemantics.ofPlatform().posixOwners());

    assertWarns(
        new DirectoryCheckup(new DirectoryLayout(directory), new OwnFiles()).permissions("p"),
        "not tested");
  }

  @Test
  void w1_pollingForLackOfSocketsIsReported() {
    assertWarns(
        DirectoryCheckup.sockets("bells", 50, false, POLLING),
        "not available, so agents poll for changes every 100 ms");
  }

  @Test
  void w1_pollingBecauseOfALongPathIsReported() {
    assertThat(DirectoryCheckup.sockets("bells", 102, true, POLLING).grade()).isEqualTo(Grade.OK);
    assertWarns(
        DirectoryCheckup.sockets("bells", 103, true, POLLING), "(limit 102), so agents poll");
  }

  @Test
  void w1_watchingFilesBecauseOfALongPathIsReported() {
    assertWarns(
        DirectoryCheckup.sockets("bells", 107, true, new WakeUps(106, true)),
        "(limit 106), so agents watch files");
  }

  @Test
  void durabilityPowerIsWeakerWithoutDirectorySync() {
    assertWarns(DirectoryCheckup.settings("s", Durability.POWER, false), "cannot sync directories");
  }

  @Test
  void durabilityProcessNeedsNoDirectorySync() {
    assertThat(DirectoryCheckup.settings("s", Durability.PROCESS, false).grade())
        .isEqualTo(Grade.OK);
  }

  @Test
  void fatIsNotCalledReliable() {
    assertWarns(DirectoryCheckup.fileSystem("f", "exfat", Volumes::isFat), "no hard links");
  }

  private static void assertWarns(Check check, String text) {
    assertThat(check.grade()).isEqualTo(Grade.WARNING);
    assertThat(check.found()).contains(text);
  }
}
