package io.agentsync.internal.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A view answers like its store, with fewer requests. */
class StoreViewTest {

  private static final byte[] RECORD = "{}".getBytes(UTF_8);

  private final ScriptedStore script = new ScriptedStore();
  private final RemoteStore remote = new RemoteStore(script.scripted());
  private final JournalStore store = remote.store();

  @Test
  void aStoreOnOneMachineIsReadOnlyAsFarAsNeeded() {
    List<JournalName> names = write(3, RECORD);

    read(StoreView.of(script.scripted()).whole().prefetch(names), names.get(0));

    assertThat(script.calls("open")).isOne();
  }

  @Test
  void aSharedViewKeepsNothingOfThePassesThatItStarts() {
    List<JournalName> names = write(1, RECORD);
    StoreView shared = StoreView.of(store);
    read(shared.prefetch(names), names.get(0));
    write(1, RECORD);

    assertThat(read(shared, names.get(0))).hasSize(2);
  }

  @Test
  void announcedNamesOfAllRunsAreFetchedTogether() {
    List<JournalName> names = write(100, RECORD);
    StoreView view = StoreView.of(store).prefetch(names);

    assertThat(names).allMatch(name -> read(view, name).size() == 1);
    assertThat(remote.batches()).isOne();
  }

  @Test
  void otherNamesAreFetchedWithTheirNeighbors() {
    List<JournalName> names = write(200, RECORD);
    StoreView view = StoreView.of(store).whole();

    assertThat(names).allMatch(name -> read(view, name).size() == 1);
    assertThat(remote.batches()).isEqualTo(2);
  }

  @Test
  void aNameThatIsNotListedCostsNoRequest() {
    JournalName other = write(1, RECORD).get(0).space().journal("other");

    assertThat(StoreView.of(store).whole().open(other)).isEmpty();
    assertThat(script.calls("open")).isZero();
  }

  @Test
  void sp22_aFreshViewSeesWhatWasWrittenSinceAnEarlierRead() {
    List<JournalName> names = write(1, RECORD);
    StoreView view = StoreView.of(store).prefetch(names);
    read(view, names.get(0));
    write(1, RECORD);

    assertThat(read(view.fresh().prefetch(names), names.get(0))).hasSize(2);
  }

  @Test
  void anUnreadableJournalFailsOnlyItsOwnRead() {
    List<JournalName> names = write(3, RECORD);
    // The second journal fails in its batch, as the first name of the next one, and alone.
    IntStream.of(2, 3, 4).forEach(call -> script.before("open", call, StoreViewTest::fail));
    StoreView view = StoreView.of(store).prefetch(names);

    assertThat(read(view, names.get(0))).hasSize(1);
    assertThatThrownBy(() -> read(view, names.get(1))).isInstanceOf(StoreException.class);
    assertThat(read(view, names.get(2))).hasSize(1);
  }

  @Test
  void anOutageIsWaitedForOnlyOnce() {
    List<JournalName> names = write(3, RECORD);
    script.before(
        "open",
        () -> {
          throw new StoreUnreachableException("memory", "does not answer", null);
        });
    StoreView view = StoreView.of(store).prefetch(names);

    for (JournalName name : names) {
      assertThatThrownBy(() -> view.open(name)).isInstanceOf(StoreUnreachableException.class);
    }
    assertThat(script.calls("open")).isOne();
  }

  @Test
  void memoryIsBounded() {
    List<JournalName> names = write(100, "x".repeat(512 * 1024).getBytes(UTF_8));
    StoreView view = StoreView.of(store).prefetch(names);

    read(view, names.get(0));
    assertThat(script.calls("open")).as("the first batch").isEqualTo(16);

    names.forEach(name -> read(view, name));
    read(view, names.get(0));
    assertThat(script.calls("open")).as("the first journal was evicted").isEqualTo(101);
  }

  private static void fail() {
    throw new StoreException("memory", "fails on purpose", null);
  }

  /** Appends a record to one journal in each of some runs. */
  private List<JournalName> write(int runs, byte[] record) {
    List<JournalName> names =
        IntStream.range(0, runs)
            .mapToObj(i -> new Space("syncpoints", Optional.of("run-" + i)).journal("p"))
            .toList();
    for (JournalName name : names) {
      try (Journal journal = script.plain().create(name)) {
        journal.append(List.of(record));
      }
    }
    return names;
  }

  private static List<Entry> read(StoreView from, JournalName name) {
    try (Journal journal = from.open(name).orElseThrow()) {
      return journal.read();
    }
  }
}
