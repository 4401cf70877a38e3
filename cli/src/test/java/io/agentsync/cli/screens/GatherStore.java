package io.agentsync.cli.screens;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.WorkerFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A store with gathers in every state, and a fixed history that ends at {@link ScreenStore#NOW}.
 */
final class GatherStore {

  static final String HOSTILE =
      "\u001b[2J\u001b]0;owned\u0007 first\nsecond <script>alert(1)</script>";

  private final Path directory;
  private final List<SyncRecord> records = new ArrayList<>();
  private int ops;
  private long ago = 300;

  GatherStore(Path directory) {
    this.directory = directory;
  }

  /** Writes one gather of each kind. */
  GatherStore fill() {
    deliver("w1", "w2", "w3", "wroker5").fail("w4", "exited with code 3");
    lead("boss", Set.of("w1", "w2", "w3", "w4", "w5"), 5, 3).write("findings");
    deliver("pod-a", "pod-b").start("pod-c").lead("counter", Set.of(), 5, 5).write("shards");
    deliver("e1", "e2").write("early");
    lead("editor", Set.of("d1", "d2", "d3"), 3, 1).deliver("d1").fail("d2", HOSTILE);
    lose("d3").deliver("d3").write("drafts");
    return lead("judge", Set.of("v1"), 1, 1).deliver("v1").collect("judge").write("votes");
  }

  GatherStore deliver(String... workers) {
    for (String worker : workers) {
      records.add(
          new Deliver(op(), worker, SyncRecordCodec.payload("w", "ok"), 4, Optional.empty(), at()));
    }
    return this;
  }

  GatherStore fail(String worker, String reason) {
    Optional<StoredFailure> failure = Optional.of(StoredFailure.of(WorkerFailure.reported(reason)));
    records.add(new Deliver(op(), worker, Optional.empty(), 4, failure, at()));
    return this;
  }

  GatherStore lead(String lead, Set<String> workers, int size, int atLeast) {
    Optional<Integer> least = Optional.of(atLeast).filter(it -> it < size);
    GatherPlan plan = new GatherPlan(workers, size, least, Duration.ofHours(1));
    records.add(new Lead(op(), lead, Optional.empty(), plan, at()));
    return this;
  }

  GatherStore collect(String lead) {
    records.add(new Collect(op(), 1, lead, Optional.empty(), at()));
    return this;
  }

  private GatherStore start(String worker) {
    records.add(new Start(op(), worker, Optional.empty(), false, Task.UNKNOWN, at()));
    return this;
  }

  GatherStore lose(String worker) {
    records.add(new Lose(op(), 1, worker, Optional.empty(), "its process has exited", at()));
    return this;
  }

  /** Appends the records since the last call to a gather. */
  GatherStore write(String id) {
    JournalName name = Space.of("gathers").journal(id);
    try (JournalStore store = Engines.open(directory.toString(), Durability.PROCESS)) {
      if (!store.list(name.space()).contains(name)) {
        records.add(0, SyncRecord.Head.FIRST);
      }
      try (Journal journal = store.create(name)) {
        journal.append(records.stream().map(SyncRecordCodec::encode).toList());
      }
    }
    records.clear();
    ago--;
    return this;
  }

  private String op() {
    return "op-" + ++ops;
  }

  private Moment at() {
    return ScreenStore.at(ago);
  }
}
