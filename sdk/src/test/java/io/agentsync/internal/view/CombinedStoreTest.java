package io.agentsync.internal.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gathers appear among the sync points, and never hide one (G-1). */
class CombinedStoreTest {

  private static final Space POINTS = Space.of(SyncSpaces.SYNC_POINTS);
  private static final JournalName P = POINTS.journal("p");
  private static final JournalName G = POINTS.journal("g");

  private final JournalStore store =
      Engines.open("memory://" + UUID.randomUUID(), Durability.PROCESS);
  private final RemoteStore remote = new RemoteStore(store);
  private final JournalStore combined = new CombinedStore(remote.store());

  @Test
  void bothKindsAreListedAsSyncPointsInOrder() {
    write(P);
    write(SyncSpaces.gather(G));

    assertThat(combined.list(POINTS)).containsExactly(G, P);
    assertThat(combined.listAll(POINTS.kind()).orElseThrow())
        .extracting(Listing::name)
        .containsExactlyInAnyOrder(G, P);
  }

  @Test
  void aRunWithOnlyGathersIsARun() {
    Space run = new Space(POINTS.kind(), Optional.of("job"));
    write(SyncSpaces.gathers(run).journal("g"));

    assertThat(combined.spaces(POINTS.kind())).contains(run);
  }

  @Test
  void eachNameIsAnsweredOnceFromWhereItIsKept() {
    write(P);
    write(SyncSpaces.gather(G));

    assertThat(read(G, POINTS.journal("none"), P))
        .containsExactly("g in gathers", "none in nothing", "p in syncpoints");
  }

  @Test
  void g01_theSyncPointWinsIfBothKindsUseAnId() {
    write(P);
    write(SyncSpaces.gather(P));

    assertThat(combined.list(POINTS)).containsExactly(P);
    assertThat(read(P)).containsExactly("p in syncpoints");
    combined.listAll(POINTS.kind());
    assertThat(read(P)).containsExactly("p in syncpoints");
  }

  @Test
  void g01_aRemovedSyncPointStillHidesAGather() {
    remove(P);
    write(SyncSpaces.gather(P));

    assertThat(combined.open(P)).isEmpty();
  }

  @Test
  void g01_theTombstoneOfAGatherDoesNotCloseASyncPoint() {
    remove(SyncSpaces.gather(P));
    assertThat(combined.tombstone(P)).isPresent();

    write(P);

    assertThat(combined.tombstone(P)).isEmpty();
  }

  @Test
  void theHistoryOfAGatherIsFound() {
    remove(SyncSpaces.gather(G));
    List<String> places = new ArrayList<>();

    combined.history(G, journal -> places.add(journal.name().space().kind()));

    assertThat(places).containsExactly("gathers");
    assertThat(combined.archived(POINTS)).containsExactly(G);
  }

  @Test
  void anIdThatChangesItsKindAfterAListingIsFound() {
    remove(P);
    combined.listAll(POINTS.kind());
    store.deleteTombstones(List.of(P));
    write(SyncSpaces.gather(P));

    assertThat(read(P)).containsExactly("p in gathers");
  }

  @Test
  void bothKindsAreReadWithOneRequest() {
    write(P);
    write(SyncSpaces.gather(G));

    read(G, P);

    assertThat(remote.batches()).isOne();
  }

  @Test
  void aRecordInAGatherChangesItsVersion(@TempDir Path directory) {
    try (JournalStore files = Engines.open(directory.toString(), Durability.PROCESS);
        Journal journal = files.create(SyncSpaces.gather(G))) {
      JournalStore view = new CombinedStore(files);
      long[] before = view.versions(POINTS, List.of(G));

      journal.append(List.of("{}".getBytes(UTF_8)));

      assertThat(view.versions(POINTS, List.of(G))).isNotEqualTo(before);
    }
  }

  private List<String> read(JournalName... names) {
    List<String> found = new ArrayList<>();
    combined.readAll(
        List.of(names),
        false,
        it -> {
          String kind = it.journal().map(read -> read.name().space().kind()).orElse("nothing");
          found.add(it.name().id() + " in " + kind);
        });
    return found;
  }

  private void write(JournalName name) {
    try (Journal journal = store.create(name)) {
      journal.append(List.of("{}".getBytes(UTF_8)));
    }
  }

  private void remove(JournalName name) {
    write(name);
    try (Journal journal = store.create(name)) {
      store.remove(journal, "{}".getBytes(UTF_8));
    }
  }
}
