package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.directory.FlakyDisk;
import io.agentsync.model.Durability;
import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal that is emptied in use. Each case empties it before another call of its file. */
class EmptiedJournalTest {

  private static final int GENERATIONS = 5;
  private static final List<String> AGENTS = List.of("a", "b", "c");

  private final ManualClock time = new ManualClock("here");
  private final Map<Long, SyncResult> outcomes = new HashMap<>();

  @TempDir Path directory;

  @Test
  void j01_wheneverItIsEmptied_allAreToldTheSameOrThatItIsUnknown_andGoOn() throws IOException {
    int call = 1;
    while (play(call)) {
      call++;
    }
    assertThat(call).isGreaterThan(10 * GENERATIONS);
  }

  @Test
  void j01_whatIsDeclaredAndCountedIsKept() throws IOException {
    try (FlakyDisk disk = new FlakyDisk(directory)) {
      TestProcess process = process("one", disk);
      process.declare("a");
      assertThat(process.join("a").result().generation()).isEqualTo(1);
      disk.emptyBefore(disk.calls() + 1);

      assertThat(process.join("a").failure()).isInstanceOf(JournalAlteredException.class);
      assertThat(process.join("a").result().generation()).isEqualTo(2);
      assertThat(new StoreContent(disk.store()).fold().completed()).isEqualTo(2);
      assertThat(new StoreContent(disk.store()).fold().boundSpec()).isPresent();
    }
  }

  /** Returns whether the journal was emptied. */
  private boolean play(int emptiedBefore) throws IOException {
    Path root = Files.createDirectory(directory.resolve("store-" + emptiedBefore));
    try (FlakyDisk disk = new FlakyDisk(root).emptyBefore(emptiedBefore)) {
      complete(Stream.of("one", "two", "three").map(name -> process(name, disk)).toList());
      return disk.worksAgain();
    }
  }

  private TestProcess process(String name, FlakyDisk disk) {
    return new TestProcess(name, disk.store(), time, Durability.POWER, Long.MAX_VALUE);
  }

  private void complete(List<TestProcess> crew) {
    outcomes.clear();
    List<RecordingSink<SyncResult>> recorded =
        new ArrayList<>(Collections.nCopies(AGENTS.size(), null));
    int together = 0;
    for (int i = 0; i < GENERATIONS; i++) {
      for (int j = 0; j < AGENTS.size(); j++) {
        callUnlessWaiting(crew, recorded, (i + j) % AGENTS.size());
      }
      crew.forEach(TestProcess::poll);
      recorded.forEach(this::assertTheSameOrUnknown);
      together += recorded.stream().allMatch(RecordingSink::succeeded) ? 1 : 0;
    }
    assertThat(together).isGreaterThanOrEqualTo(GENERATIONS - 2);
  }

  private void callUnlessWaiting(
      List<TestProcess> crew, List<RecordingSink<SyncResult>> recorded, int member) {
    time.advance(Duration.ofMillis(1));
    if (recorded.get(member) == null || !recorded.get(member).waits()) {
      recorded.set(
          member, crew.get(member).call(AGENTS.get(member), AGENTS.toArray(String[]::new)));
    }
  }

  private void assertTheSameOrUnknown(RecordingSink<SyncResult> recorded) {
    if (recorded.succeeded()) {
      SyncResult result = recorded.result();
      SyncResult other = outcomes.putIfAbsent(result.generation(), result);
      if (other != null) {
        assertThat(result.outcome()).isEqualTo(other.outcome());
        assertThat(result.arrived()).isEqualTo(other.arrived());
      }
    } else if (!recorded.waits()) {
      assertThat(recorded.failure()).isInstanceOf(JournalAlteredException.class);
    }
  }
}
