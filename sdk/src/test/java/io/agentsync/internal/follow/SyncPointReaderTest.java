package io.agentsync.internal.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Many sync points that are read at once mean what each of them means (J-7). */
class SyncPointReaderTest {

  private static final Space SPACE = TestProcess.POINT.space();

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @Test
  void withoutTombstonesNoneIsReadOneByOne() {
    othersMeet();

    assertThat(numbers(readMany())).containsExactly(1L);
    assertThat(store.calls("tombstone")).isZero();
  }

  @Test
  void j07_aStaleJournalIsIgnored() {
    othersMeet();
    removeAndLeaveStaleJournal();

    assertThat(readMany()).isEmpty();
  }

  @Test
  void j07_aJournalThatBecomesStaleAfterTheTombstonesWereListedIsIgnored() {
    othersMeet();
    store.after("tombstones", this::removeAndLeaveStaleJournal);

    assertThat(readMany()).isEmpty();
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void j07_aSyncPointThatIsRotatedAfterTheTombstonesWereListedIsFound() {
    othersMeet();
    store.after("tombstones", this::moveForRotation);

    assertThat(numbers(readMany())).containsExactly(1L);
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void j08_aSyncPointThatIsRotatedWhileItIsListedIsFound() {
    othersMeet();
    store.before("list", this::moveForRotation);

    assertThat(reader().list(SPACE)).containsExactly(TestProcess.POINT);
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void aListingReadsTheTombstonesInOneCall() {
    othersMeet();
    assertThat(other.remove()).isTrue();

    assertThat(reader().list(SPACE)).isEmpty();
    assertThat(store.calls("readTombstones")).isOne();
    assertThat(store.calls("tombstone")).isZero();
  }

  @Test
  void j08_aRotatedSyncPointWhoseHistoryWasPrunedIsNotListed() {
    othersMeet();
    moveForRotation();
    store.plain().prune(Duration.ZERO, any -> true, false);

    assertThat(reader().list(SPACE)).isEmpty();
  }

  @Test
  void j08_generationsAreFoundWhileMoreJournalsAreRotated() {
    rotateAfterEach(2);
    store.before("history", () -> rotateAfterEach(3));

    assertThat(numbers(read())).containsExactly(1L, 2L);
  }

  @Test
  void j08_generationsFromBeforeACleanupAreNotRead() {
    rotateAfterEach(1);
    other.call("z").result();
    assertThat(other.remove()).isTrue();
    rotateAfterEach(2);

    assertThat(numbers(read())).containsExactly(3L, 4L);
  }

  @Test
  void j08_aJournalWithEnoughGenerationsIsReadWithoutItsHistory() {
    rotateAfterEach(1);
    for (int i = 0; i < 201; i++) {
      other.call("z").result();
    }

    assertThat(numbers(read())).startsWith(2L).endsWith(202L);
    assertThat(store.calls("history")).isZero();
  }

  @Test
  void j08_anUnreadableHistoryIsAnErrorIfItHasTheNewestGeneration() {
    rotateAfterEach(1);
    store.before("history", SyncPointReaderTest::fail);

    assertThatThrownBy(this::read).isInstanceOf(StoreException.class);
  }

  @Test
  void j08_anUnreadableHistoryDoesNotHideTheCurrentJournal() {
    rotateAfterEach(1);
    other.call("z").result();
    store.before("history", SyncPointReaderTest::fail);

    assertThat(numbers(read())).containsExactly(2L);
  }

  @Test
  void j08_aWaitingProcessSeesTheAgentsOfRotatedJournals() {
    other.call("early").result();
    moveForRotation();
    rotateAfterEach(1);

    assertThat(RelatedSyncPoints.ofOneSpace(StoreView.of(store.plain()), time).in(SPACE))
        .singleElement()
        .satisfies(point -> assertThat(point.seen()).containsOnlyKeys("early", "z"));
  }

  private static void fail() {
    throw new StoreException("memory", "fails on purpose", null);
  }

  private void rotateAfterEach(int generations) {
    for (int i = 0; i < generations; i++) {
      other.call("z").result();
      moveForRotation();
    }
  }

  private SyncPointReader reader() {
    return new SyncPointReader(store.scripted());
  }

  private Optional<SyncPoint> read() {
    return reader().read(TestProcess.POINT).map(JournalReader.Reading::state);
  }

  private Optional<SyncPoint> readMany() {
    List<Optional<SyncPoint>> read =
        new SyncPointReader(store.scripted())
            .readMany(
                TestProcess.POINT.space(),
                List.of(TestProcess.POINT),
                (name, reader) -> reader.apply(name).map(JournalReader.Reading::state));
    assertThat(read).hasSize(1);
    assertThat(read.get(0).isPresent())
        .isEqualTo(new SyncPointReader(store.plain()).read(TestProcess.POINT).isPresent());
    return read.get(0);
  }

  private void othersMeet() {
    assertThat(other.call("z").result().generation()).isEqualTo(1);
  }

  private void removeAndLeaveStaleJournal() {
    assertThat(other.remove()).isTrue();
    content.write(Head.FIRST, StoreContent.arrival("stale", 1, "b", time.now(), "a", "b"));
  }

  private void moveForRotation() {
    content.rotate(time.now());
  }

  private static List<Long> numbers(Optional<SyncPoint> point) {
    return point.stream()
        .flatMap(found -> found.generations().stream())
        .map(Generation::number)
        .toList();
  }
}
