package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Root works in the store of another user without shutting that user out. */
class ForeignOwnerTest {

  private static final Set<String> ALONE = Set.of("a");
  private static final int GROUP = 47_100;

  @TempDir Path directory;
  private UserPrincipal owner;

  @BeforeEach
  void giveAway() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can give files away");
    owner = nobody();
    Files.setOwner(directory, owner);
  }

  @Test
  void whatRootCreatesBelongsToTheOwnerOfTheStore() throws Exception {
    assertThatAllNewFilesGoToTheOwner();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 47_102})
  void theOwnerOfAStoreIsTheOwnerOfItsSettings_notOfItsDirectory(int ownerOfDirectory)
      throws Exception {
    DirectorySettings.create(new DirectoryLayout(directory).settings(), Durability.PROCESS);
    Files.setAttribute(directory, "unix:uid", ownerOfDirectory);
    Files.setAttribute(directory, "unix:mode", 02770);

    assertThatAllNewFilesGoToTheOwner();

    assertThat(FileOwnership.warning(directory).orElseThrow()).contains(owner.getName());
  }

  @Test
  void aStoreThatRootCreatesOnTheVolumeOfAGroupIsUsableForThatGroup() throws Exception {
    Files.setAttribute(directory, "unix:uid", 0);
    Files.setAttribute(directory, "unix:gid", GROUP);
    Files.setAttribute(directory, "unix:mode", 0775);

    try (AgentSynchronizer store = inRun("night")) {
      store.joinOrCreateSyncPoint("p", "a", ALONE).get();
    }

    try (Stream<Path> all = Files.walk(directory)) {
      assertThat(all.skip(1).toList())
          .isNotEmpty()
          .allSatisfy(path -> {
            assertThat(Files.getAttribute(path, "unix:gid")).as("%s", path).isEqualTo(GROUP);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo(Files.isDirectory(path) ? "rwxrwx---" : "rw-rw----");
          });
    }
  }

  @Test
  void settingsBesideAStoreDoNotMakeTheirOwnerItsOwner() throws Exception {
    DirectorySettings.create(new DirectoryLayout(directory).settings(), Durability.PROCESS);
    Files.setAttribute(directory, "unix:uid", 0);

    try (AgentSynchronizer store = AgentSynchronizer.open(directory.resolve("agents"))) {
      store.joinOrCreateSyncPoint("p", "a", ALONE).get();
    }

    assertThat(Files.getAttribute(directory.resolve("agents"), "unix:uid")).isEqualTo(0);
  }

  private void assertThatAllNewFilesGoToTheOwner() throws Exception {
    try (AgentSynchronizer store = inRun("night");
        AgentSynchronizer living = AgentSynchronizer.open(directory)) {
      store.joinOrCreateSyncPoint("removed", "a", ALONE).get();
      store.cleanup(CleanupOptions.COMPLETED);
      store.joinOrCreateSyncPoint("ended", "a", ALONE).get();
      living.registry().registerAgent("gone", "", List.of());
      living.registry().deregisterAgent("gone");
      living.registry().cleanupStaleAgents(Duration.ZERO);
      living.registry().registerAgent("a", "", List.of());
      living.arrive("open", "a", Set.of("b"), SyncOptions.none());

      assertThat(directory.resolve("activity/a.jsonl")).exists();
      try (Stream<Path> all = Files.walk(directory)) {
        assertThat(all.skip(1).toList())
            .hasSizeGreaterThan(25)
            .allSatisfy(path ->
                assertThat(Files.getOwner(path, LinkOption.NOFOLLOW_LINKS))
                    .as("%s", path)
                    .isEqualTo(owner));
      }
    }
  }

  @Test
  void aCleanupByRootNamesTheOwner_andGoesOn() throws Exception {
    try (AgentSynchronizer store = AgentSynchronizer.open(directory)) {
      store.joinOrCreateSyncPoint("p", "a", ALONE).get();
      CleanupReport report = store.cleanup(CleanupOptions.COMPLETED);

      assertThat(report.warnings()).singleElement().asString().contains(owner.getName());
      assertThat(report.removed()).extracting(CleanupReport.Item::id).contains("p");
    }
  }

  @Test
  void theDoctorWarnsRoot() throws IOException {
    Check check =
        new DirectoryCheckup(new DirectoryLayout(directory), new OwnFiles())
            .permissions("permissions");
    assertThat(check.grade()).isEqualTo(Check.Grade.WARNING);
    assertThat(check.remedy()).isEqualTo(Optional.of("run as " + owner.getName()));
  }

  @Test
  void aRefusalNamesTheOwner_theUserAndTheWayOut() {
    Path denied = directory.resolve("settings/store.properties");

    assertThat(FileErrors.of(denied, "cannot be read", new AccessDeniedException("")))
        .hasMessageContainingAll(
            directory + " is owned by nobody, but you are root",
            "as the same user",
            "AGENT_SYNC_STORE");
  }

  @Test
  void aRefusalByTheModeOfAnOwnFileNamesTheCommandThatChangesIt() throws IOException {
    Path own = Files.createFile(directory.resolve("own"));

    assertThat(FileErrors.of(own, "cannot be read", new AccessDeniedException("")))
        .hasMessageEndingWith("chmod u+rwX " + own);
  }

  private AgentSynchronizer inRun(String run) {
    return AgentSynchronizer.builder().store(directory).run(run).build();
  }

  private UserPrincipal nobody() throws IOException {
    try {
      return directory
          .getFileSystem()
          .getUserPrincipalLookupService()
          .lookupPrincipalByName("nobody");
    } catch (UserPrincipalNotFoundException e) {
      assumeTrue(false, "there is no other user");
      throw e;
    }
  }
}
