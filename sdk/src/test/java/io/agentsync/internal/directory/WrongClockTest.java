package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Retention;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * W-3: lets a store live for 200 days in which a sync point of a run is removed each day, with
 * clocks that are wrong in all the ways that occur, and cleans it up now and then.
 */
class WrongClockTest {

  private static final Space RUN = new Space("syncpoints", Optional.of("night"));
  private static final Instant FIRST_DAY = Instant.parse("2030-01-01T12:00:00Z");
  private static final int DAYS = 200;
  private static final Duration KEPT = Duration.ofDays(30);

  @TempDir Path directory;
  private Instant wall = FIRST_DAY;

  /** A clock, and how many days it is ahead on a day. */
  record Clock(String name, IntUnaryOperator ahead) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** On which days the machine runs, and on which of them there is a cleanup. */
  record Use(String name, IntPredicate runs, IntPredicate cleans) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final List<Clock> CLOCKS =
      List.of(
          new Clock("right", day -> 0),
          new Clock("a year fast for a day", day -> day == 60 ? 365 : 0),
          new Clock("a year fast for 50 days", day -> day >= 60 && day < 110 ? 365 : 0),
          new Clock("a year fast from then on", day -> day >= 60 ? 365 : 0),
          new Clock("a year slow for a day", day -> day == 60 ? -365 : 0),
          new Clock("a year slow for 50 days", day -> day >= 60 && day < 110 ? -365 : 0),
          new Clock("a year slow at first", day -> day < 60 ? -365 : 0),
          new Clock("at 1970 after each start", day -> day < 110 && day % 20 == 0 ? -21915 : 0),
          new Clock("fast and slow in turn", day -> day < 110 ? (day / 5 % 3 - 1) * 400 : 0));

  private static final List<Use> USES =
      List.of(
          new Use("cleaned daily", day -> true, day -> true),
          new Use("cleaned weekly", day -> true, day -> day % 7 == 3),
          new Use("off for two months", day -> day < 50 || day >= 110, day -> true));

  static List<Arguments> lives() {
    return TestSize.sample(
        3,
        CLOCKS.stream()
            .flatMap(clock -> USES.stream().map(use -> Arguments.of(clock, use)))
            .toList());
  }

  @Tag("needs-time")
  @ParameterizedTest
  @MethodSource("lives")
  void w03_historyIsNeverDeletedMuchTooEarly_andGoesInTheEnd(Clock clock, Use use)
      throws IOException {
    try (JournalStore store = store()) {
      for (int day = 0; day < DAYS; day++) {
        wall = FIRST_DAY.plus(Duration.ofDays(day + clock.ahead.applyAsInt(day)));
        if (use.runs.test(day)) {
          remove(store, day);
          if (use.cleans.test(day)) {
            store.prune(KEPT, any -> true, false);
          }
          assertThat(youngOn(day, use)).as("day %d", day).allMatch(this::isKept);
        }
      }
      assertThat(store.archived(RUN)).hasSizeLessThanOrEqualTo((int) KEPT.toDays() + 7);
    }
  }

  @ParameterizedTest
  @CsvSource({"14, true", "14, false", "40, true", "40, false", "100, true", "100, false"})
  void w03_historyExpiresWithRareCleanups(int every, boolean usedInBetween) throws IOException {
    try (JournalStore store = store()) {
      remove(store, 0);
      // The first gap may have been a jump, so the age counts from there.
      int due = every + Math.floorDiv(30 + every - 1, every) * every;
      for (int day = every; day <= due; day += every) {
        assertThat(isKept(point(0))).as("day %d", day).isTrue();
        wall = FIRST_DAY.plus(Duration.ofDays(day));
        store.prune(KEPT, any -> true, false);
        if (usedInBetween) {
          remove(store, day);
        }
      }
      assertThat(isKept(point(0))).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 60", "14, 365"})
  void w03_aJumpDeletesNothingAtTheNextCleanups(int every, int jump) throws IOException {
    try (JournalStore store = store()) {
      remove(store, 0);
      for (int day : new int[] {every, 2 * every, jump, jump, jump + every}) {
        wall = FIRST_DAY.plus(Duration.ofDays(day));
        assertThat(store.prune(KEPT, any -> true, false).deleted()).isEmpty();
      }
    }
  }

  @Test
  void w03_afterAHolidayJumpsAreNoticedAgain() throws IOException {
    try (JournalStore store = store()) {
      for (int day = 0; day < 40; day += day == 0 ? 20 : 4) {
        wall = FIRST_DAY.plus(Duration.ofDays(day));
        remove(store, day);
        store.prune(KEPT, any -> true, false);
      }
      wall = wall.plus(Duration.ofDays(60));
      assertThat(store.prune(KEPT, any -> true, false).deleted()).isEmpty();
    }
  }

  @Test
  void w03_aCleanupByAClockThatWasSetSaysSo_andChangesNothingAsADryRun() throws IOException {
    try (JournalStore store = store()) {
      remove(store, 1);
      wall = FIRST_DAY.plus(Duration.ofDays(365));
      for (boolean dryRun : new boolean[] {true, true, false}) {
        assertThat(store.prune(KEPT, any -> true, dryRun).warnings())
            .singleElement()
            .asString()
            .contains(FIRST_DAY.toString(), wall.toString());
      }
      assertThat(store.prune(KEPT, any -> true, false).warnings()).isEmpty();
      assertThat(store.archived(RUN)).hasSize(1);
    }
  }

  @Test
  void w03_aCleanupByAClockThatWasSetDatesLeftoversAnew_butNoLockFile() throws IOException {
    directory = directory.resolve("store.locked");
    try (JournalStore store = store()) {
      Path lock = Files.createFile(directory.resolve("sessions").resolve("2session00000.lock.tmp"));
      Path notes =
          Files.createFile(directory.resolve("sessions").resolve("2session00000.notes.1.tmp"));
      FileTime created = Files.getLastModifiedTime(lock);
      wall = FIRST_DAY.plus(Duration.ofDays(365));
      store.prune(KEPT, any -> true, false);

      assertThat(Files.getLastModifiedTime(lock)).isEqualTo(created);
      assertThat(Files.getLastModifiedTime(notes).toInstant()).isEqualTo(wall);
    }
  }

  @Test
  void sp04_anAgentThatRepeatsItsStepsPassesThem_alsoAfterACleanupByAFastClock() throws Exception {
    Set<String> alone = Set.of("a");
    try (AgentSynchronizer first = inRun()) {
      first.joinOrCreateSyncPoint("step", "a", alone).get();
      first.cleanup(CleanupOptions.COMPLETED);
    }
    aYearPasses();
    try (AgentSynchronizer second = inRun()) {
      assertThat(second.cleanup(CleanupOptions.COMPLETED).warnings()).hasSize(1);
      assertThat(second.joinOrCreateSyncPoint("step", "a", alone).get().late()).isTrue();
    }
  }

  @Test
  void aPruningByAnotherProcessIsNotMistakenForAWrongClock() throws IOException {
    try (JournalStore other = store()) {
      remove(other, 0);
      InstantSource overtaken =
          () -> {
            wall = FIRST_DAY.plus(Duration.ofDays(2)).plusSeconds(1);
            other.prune(Duration.ZERO, any -> false, false);
            return wall.minusSeconds(1);
          };
      JournalArchive archive =
          new JournalArchive(new DirectoryLayout(directory), new OwnFiles(), overtaken);

      archive.prune(Duration.ofDays(1), any -> true, false);
    }

    assertThat(isKept(point(0))).isFalse();
  }

  private AgentSynchronizer inRun() {
    return AgentSynchronizer.builder().store(directory).run("night").build();
  }

  /** Makes all files a year older, which is what a clock that is a year fast sees. */
  private void aYearPasses() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.filter(Files::isRegularFile).toList()) {
        Instant changed = Files.getLastModifiedTime(path).toInstant();
        Files.setLastModifiedTime(path, FileTime.from(changed.minus(Duration.ofDays(365))));
      }
    }
  }

  /** What was removed less than 30 days ago, but for a step of the clock that is not noticed. */
  private static List<JournalName> youngOn(int day, Use use) {
    int kept = (int) KEPT.minus(Retention.LONGEST_GAP).toDays();
    return Stream.iterate(day, earlier -> earlier > Math.max(-1, day - kept), each -> each - 1)
        .filter(use.runs::test)
        .map(WrongClockTest::point)
        .toList();
  }

  private boolean isKept(JournalName point) {
    return Files.exists(new DirectoryLayout(directory).history(point).resolve("1.jsonl"));
  }

  private static JournalName point(int day) {
    return RUN.journal("day-" + day);
  }

  private static void remove(JournalStore store, int day) {
    try (Journal journal = store.create(point(day))) {
      store.remove(journal, new byte[] {'x'});
    }
  }

  private JournalStore store() throws IOException {
    DirectoryLayout layout = new DirectoryLayout(directory);
    JournalStore store =
        new DirectoryStore(
            layout, Durability.PROCESS, Optional.empty(), JournalFile::open, () -> wall);
    store.openSession(new Moment(wall, Optional.empty(), 0)).close();
    Files.setLastModifiedTime(layout.settings(), FileTime.from(FIRST_DAY));
    return store;
  }
}
