package io.agentsync.internal.directory;

import static io.agentsync.internal.directory.DirectoryFaultsTest.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncState;
import io.agentsync.testing.ShortPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Puts a link in the place of each directory that a used store has, and does there all that can be
 * done to a store: nothing behind the link changes, and the link is named.
 */
@Timeout(60)
@Tag("needs-time")
class LinkedDirectoriesTest {

  private static final String RUN = "night";
  private static final Set<String> ALONE = Set.of("a");
  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO,
          Set.of(SyncState.COMPLETED, SyncState.ERROR),
          Optional.of(Duration.ZERO),
          false);

  @TempDir(factory = ShortPath.class)
  static Path template;

  @TempDir(factory = ShortPath.class)
  Path directory;

  private Path root;
  private Path outside;

  /** Something that is done to a store; what it cannot do it says by an exception. */
  private interface Act {
    void on(AgentSynchronizer synchronizer) throws Exception;
  }

  @BeforeAll
  static void useTheTemplate() throws Exception {
    for (Optional<String> run : List.of(Optional.<String>empty(), Optional.of(RUN))) {
      try (AgentSynchronizer used = open(template, run)) {
        used.joinOrCreateSyncPoint("removed", "a", ALONE).get();
        used.cleanupSyncPoint("removed");
        used.joinOrCreateSyncPoint("ended", "a", ALONE).get();
        used.registry().registerAgent("gone", "", List.of());
        used.registry().deregisterAgent("gone");
        used.registry().cleanupStaleAgents(Duration.ZERO);
        used.registry().registerAgent("a", "", List.of());
      }
    }
    try (AgentSynchronizer store = open(template, Optional.empty())) {
      store.joinOrCreateSyncPoint("removed", "a", ALONE).get();
    }
  }

  @BeforeEach
  void makeRoom() throws IOException {
    root = Files.createDirectory(directory.resolve("store"));
    outside = Files.createDirectory(directory.resolve("outside"));
  }

  static List<String> directories() throws IOException {
    try (Stream<Path> all = Files.walk(template)) {
      return all.filter(path -> Files.isDirectory(path) && !path.equals(template))
          .map(path -> template.relativize(path).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void theTemplateHasEveryDirectoryOfTheLayout() throws IOException {
    assertThat(directories())
        .contains("agents", "bells", "history/agents/gone", "locks", "sessions", "settings")
        .contains("history/syncpoints/removed", "tombstones/syncpoints", "tombstones/agents")
        .contains("runs/night/syncpoints", "runs/night/history/syncpoints/removed");
  }

  @ParameterizedTest
  @MethodSource("directories")
  void aLinkIsNamed_andNothingBehindItChanges(String place) throws Exception {
    copy(template, root);
    Path link = linkedOut(place);
    Map<String, String> before = content(outside);

    List<String> said = new ArrayList<>();
    for (Act act : acts()) {
      for (Optional<String> run : List.of(Optional.<String>empty(), Optional.of(RUN))) {
        said.addAll(complaints(root, run, act));
      }
    }

    assertThat(content(outside)).isEqualTo(before);
    assertThat(said).anyMatch(complaint -> complaint.contains(link + ": is a symbolic link"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bells", "locks", "runs", "sessions", "settings", "tombstones"})
  void theDoctorNamesALinkThatOthersMayMissForLong(String place) throws Exception {
    copy(template, root);
    Path link = linkedOut(place);
    assertRefused(
        link,
        () ->
            new DirectoryCheckup(new DirectoryLayout(root), new OwnFiles()).leftovers("leftovers"));
  }

  @ParameterizedTest
  @MethodSource("directories")
  void aLinkThatComesWhileAProcessTakesPartLeadsItNowhereElse(String place) throws Exception {
    copy(template, root);
    Map<String, String> before;
    try (AgentSynchronizer living = open(root, Optional.empty())) {
      living.registry().registerAgent("living", "", List.of());
      var _ = living.joinOrCreateSyncPoint("open", "living", Set.of("living", "b"));
      awaitSocketAndHeartbeat();
      linkedOut(place);
      before = content(outside);
      for (Act act : acts()) {
        complaints(living, act);
      }
      assertThat(content(outside)).isEqualTo(before);
    } catch (AgentSyncException e) {
      assertThat(e).hasMessageContaining("is a symbolic link");
    }
  }

  /** A process makes these two files in the background, perhaps just when the link comes. */
  private void awaitSocketAndHeartbeat() throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (!List.of(root.resolve("bells").toFile().list()).toString().contains(".sock")
        || !hasHeartbeat()) {
      assertThat(System.nanoTime()).isLessThan(end);
      LockSupport.parkNanos(1_000_000);
    }
  }

  private boolean hasHeartbeat() throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("sessions"))) {
      return files
          .filter(it -> it.toString().endsWith(SessionFiles.NOTES))
          .flatMap(it -> HeartbeatFile.read(it).stream())
          .anyMatch(it -> new String(it, StandardCharsets.UTF_8).contains("living"));
    }
  }

  private static List<Act> acts() {
    return List.of(
        store -> store.joinOrCreateSyncPoint("new", "a", ALONE).get(5, TimeUnit.SECONDS),
        store -> store.joinOrCreateSyncPoint("removed", "a", ALONE).get(5, TimeUnit.SECONDS),
        store -> store.createSyncPoint("declared", ALONE, SyncOptions.builder().build()),
        store -> store.registry().registerAgent("new", "", List.of()),
        store -> store.registry().heartbeat("a"),
        store -> store.story("removed"),
        store -> throwFirst(store.survey().problems()),
        store -> throwFirst(store.statistics().problems()),
        store -> store.cleanupSyncPoint("ended"),
        store -> throwFirst(store.cleanup(EVERYTHING).problems()),
        LinkedDirectoriesTest::removeAnAgentAgain,
        LinkedDirectoriesTest::deleteWhatIsOld);
  }

  private static void removeAnAgentAgain(AgentSynchronizer store) {
    store.registry().registerAgent("gone", "", List.of());
    store.registry().deregisterAgent("gone");
    store.registry().cleanupStaleAgents(Duration.ZERO);
  }

  private static void deleteWhatIsOld(AgentSynchronizer store) {
    DirectoryStore engine =
        new DirectoryStore(
            new DirectoryLayout(Path.of(store.location())), Durability.PROCESS, Optional.empty());
    engine.prune(Duration.ZERO, any -> true, false);
    engine.deleteLeftovers(Duration.ZERO);
  }

  private static void throwFirst(List<Problem> problems) {
    if (!problems.isEmpty()) {
      throw new AgentSyncException(problems.get(0).path() + ": " + problems.get(0).reason());
    }
  }

  private static List<String> complaints(Path root, Optional<String> run, Act act)
      throws Exception {
    try (AgentSynchronizer synchronizer = open(root, run)) {
      return complaints(synchronizer, act);
    } catch (AgentSyncException e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  private static List<String> complaints(AgentSynchronizer synchronizer, Act act) throws Exception {
    try {
      act.on(synchronizer);
      return List.of();
    } catch (AgentSyncException | ExecutionException | TimeoutException e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  private static AgentSynchronizer open(Path root, Optional<String> run) {
    var builder = AgentSynchronizer.builder().store(root).durability(Durability.PROCESS);
    run.ifPresent(builder::run);
    return builder.build();
  }

  /** Replaces a directory by a link to a copy, in which everything is old and more lies about. */
  private Path linkedOut(String name) throws IOException {
    Path place = root.resolve(name);
    copy(place, outside);
    for (String victim :
        List.of("1.jsonl", "x.json", "x.jsonl.1.tmp", "dead.properties", "dead.sock", "x.lock")) {
      Files.writeString(outside.resolve(victim), "precious\n");
    }
    try (Stream<Path> all = Files.walk(outside)) {
      for (Path path : all.toList()) {
        Files.setLastModifiedTime(
            path, FileTime.from(Instant.parse("2025-01-01T00:00:00Z").minus(Duration.ofDays(60))));
      }
    }
    // Atomically, because a running process restores what is missing.
    Files.move(place, root.resolve("moved"));
    return Files.createSymbolicLink(place, outside);
  }

  /** Lock files are not opened, since closing them would end the sessions of this process. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.toList()) {
        Path target = to.resolve(from.relativize(path));
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else if (path.toString().endsWith(".lock") || !Files.isRegularFile(path)) {
          Files.createFile(target);
        } else {
          Files.copy(path, target);
        }
      }
    }
  }

  private static Map<String, String> content(Path directory) throws IOException {
    Map<String, String> content = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.toList()) {
        boolean file = Files.isRegularFile(path);
        content.put(
            directory.relativize(path).toString(),
            Files.getLastModifiedTime(path)
                + (file ? Files.readString(path, StandardCharsets.ISO_8859_1) : ""));
      }
    }
    return content;
  }
}
