package io.agentsync.internal.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.codec.ForgedRecords;
import io.agentsync.internal.codec.ForgedRecords.Forged;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Other programs write records, too, and any field of theirs may hold any value. Whatever it is,
 * everything that reads the store keeps working, and every wait ends by its deadline.
 */
@Tag("needs-time")
class ForgedRecordsTest {

  private static final String NONCE = "NONCE";
  private static final String ABZ = "[\"a\",\"b\",\"z\"]";

  /** What a record needs to count where {@code a} waits for {@code b} and {@code z}. */
  private static final Map<String, String> COUNTING =
      Map.ofEntries(
          Map.entry("nonce", "\"NONCE\""),
          Map.entry("claim", "\"NONCE\""),
          Map.entry("claims", "[\"NONCE\"]"),
          Map.entry("deadline", "\"spec:NONCE\""),
          Map.entry("agent", "\"b\""),
          Map.entry("agents", "[\"z\"]"),
          Map.entry("required", ABZ),
          Map.entry("guests", "[\"z\"]"),
          Map.entry("named", "[\"a\",\"b\"]"),
          Map.entry("rule", "\"all\""),
          Map.entry("timeoutMillis", "30000"),
          Map.entry("like", ""),
          Map.entry("after", "0"),
          Map.entry("completed", "0"),
          Map.entry("at", "\"1970-01-01T01:00:00.000Z\""),
          Map.entry("began", "\"1970-01-01T00:00:00.000Z\""),
          Map.entry("boot", "\"boot\""),
          Map.entry("timens", ""),
          Map.entry("mono", "3600000000000"));

  private static final List<Forged> ALL = all();

  /** The head of a trimmed journal has its own version, and only there does "began" count. */
  private static List<Forged> all() {
    Map<String, String> trimmed = new HashMap<>(COUNTING);
    trimmed.put("journal.version", "2");
    return Stream.of(COUNTING, trimmed)
        .flatMap(usual -> ForgedRecords.of("syncpoint-record", usual).stream())
        .distinct()
        // Without "began", that version is an unknown format, which every reader has to refuse.
        .filter(it -> !it.line().contains("\"version\":2") || it.line().contains("\"began\""))
        .toList();
  }

  static Stream<String> kinds() {
    return ALL.stream().map(Forged::kind).distinct();
  }

  /** Else the other tests would prove nothing. */
  @Test
  void j04_whatIsForgedCountsWithoutTheForgedField() {
    assertThat(ALL)
        .filteredOn(forged -> forged.field().isEmpty())
        .isNotEmpty()
        .allSatisfy(forged ->
            assertThat(SyncRecordCodec.decode(forged.line().getBytes(UTF_8))).isNotNull());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void j04_oneThatBeginsAJournal(String kind) {
    assertHarmless(
        kind,
        scene -> {
          scene.append();
          scene.poll();
          scene.awaits(scene.mine.callFor(TestProcess.TIMEOUT, "a", "b", "z"));
        });
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void j04_oneThatComesWhileAgentsWait(String kind) {
    assertHarmless(
        kind,
        scene -> {
          RecordingSink<SyncResult> a = scene.mine.callFor(TestProcess.TIMEOUT, "a", "b", "z");
          scene.append();
          scene.poll();
          RecordingSink<SyncResult> b = scene.other.callFor(TestProcess.TIMEOUT, "b", "a", "z");
          scene.awaits(a, b);
        });
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void j04_oneThatComesAfterTheEnd(String kind) {
    assertHarmless(
        kind,
        scene -> {
          scene.mine.callFor(TestProcess.TIMEOUT, "a", "b", "z").waits();
          scene.other.force().result();
          scene.append();
          scene.poll();
          RecordingSink<SyncResult> a = scene.mine.callFor(TestProcess.TIMEOUT, "a", "b", "z");
          scene.awaits(a);
        });
  }

  /** A record that is not a head is rejected. What matters is that the wait ends. */
  @Test
  void j07_oneThatIsTheTombstone() {
    assertHarmless(
        "journal",
        scene -> {
          scene.bury();
          scene.poll();
          RecordingSink<SyncResult> a = scene.mine.callFor(TestProcess.TIMEOUT, "a", "b", "z");
          scene.pass();
          assertThat(a.waits()).isFalse();
        });
  }

  @Test
  void sp11_oneThatHundredsOfOthersHadToWaitFor() {
    List<String> crowd = IntStream.range(0, 300).mapToObj(i -> "a" + i).toList();
    String[] all = Stream.concat(crowd.stream(), Stream.of("b")).toArray(String[]::new);
    Moment elsewhere = new ManualClock("elsewhere").now();
    assertHarmless(
        "arrive",
        scene -> {
          scene.content.write(StoreContent.arrival("first", 1, "a0", elsewhere, all));
          scene.content.write(
              crowd.stream()
                  .skip(1)
                  .map(agent -> StoreContent.arrivalLike("first", agent, elsewhere))
                  .toArray(Arrive[]::new));
          scene.append(scene.forged.line().replace(ABZ, "[\"b\"]"));
          scene.poll();
        });
  }

  @Test
  void sp10_extensionsThatAddUpToCenturies() {
    Forged longest =
        ALL.stream()
            .filter(forged -> forged.line().contains("\"byMillis\":315360000000"))
            .findFirst()
            .orElseThrow();
    try (Scene scene = new Scene(longest)) {
      RecordingSink<SyncResult> a = scene.mine.callFor(TestProcess.TIMEOUT, "a", "b", "z");
      scene.append();
      for (int i = 1; i < 60; i++) {
        scene.append(
            longest
                .line()
                .replace("spec:NONCE", i == 1 ? "extend:x" : "extend:x" + (i - 1))
                .replace("\"op\":\"x\"", "\"op\":\"x%d\"".formatted(i)));
      }
      scene.poll();
      scene.mine.poll();
      assertThat(scene.content.fold().open().orElseThrow().extensions()).hasSize(60);
      assertThat(a.waits()).isTrue();

      assertThat(scene.other.force().result()).isTrue();
      scene.mine.poll();
      assertThat(a.result().success()).isTrue();
    }
  }

  private static void assertHarmless(String kind, Consumer<Scene> play) {
    List<String> harmed = new ArrayList<>();
    List<Forged> ofKind = ALL.stream().filter(it -> it.kind().equals(kind)).toList();
    for (Forged forged : TestSize.sample(5, ofKind)) {
      try (Scene scene = new Scene(forged)) {
        play.accept(scene);
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        harmed.add(forged + ": " + e);
      }
    }
    assertThat(harmed).isEmpty();
  }

  /** A store with one sync point, and two processes that use it. */
  private static final class Scene implements AutoCloseable {
    final TestProcess mine;
    final TestProcess other;
    private final Forged forged;
    private final ManualClock time = new ManualClock("boot");
    private final JournalStore store;
    private final StoreContent content;
    private final AgentSynchronizer observer;

    Scene(Forged forged) {
      this.forged = forged;
      String location = "memory://forged-" + UUID.randomUUID();
      this.store = Engines.open(location, Durability.PROCESS);
      this.content = new StoreContent(store);
      this.mine = new TestProcess("mine", store, time);
      this.other = new TestProcess("other", store, time);
      this.observer = AgentSynchronizer.builder().store(location).time(time).build();
    }

    void append() {
      append(forged.line());
    }

    /** Appends a record, as one about the generation that is there. */
    void append(String line) {
      String nonce =
          content.records(Arrive.class).stream().map(Arrive::op).findFirst().orElse(NONCE);
      try (Journal journal = store.create(TestProcess.POINT)) {
        journal.append(List.of(line.replace(NONCE, nonce).getBytes(UTF_8)));
      }
    }

    void bury() {
      try (Journal journal = store.create(TestProcess.POINT)) {
        store.remove(journal, forged.line().getBytes(UTF_8));
      }
    }

    /** Everything that reads without taking part; what is about one point may refuse it. */
    void poll() {
      for (Consumer<String> one :
          List.<Consumer<String>>of(
              observer::getSyncStatus, observer::diagnoseSyncIssues, observer::story)) {
        try {
          one.accept("p");
        } catch (AgentSyncException refused) {
          assertThat(refused).hasMessageContaining("p");
        }
      }
      observer.survey();
      observer.diagnoseAll();
      observer.statistics();
      observer.cleanup(
          new CleanupOptions(
              Duration.ofDays(1), Set.of(SyncState.COMPLETED, SyncState.ERROR), true));
    }

    @SafeVarargs
    final void awaits(RecordingSink<SyncResult>... waiting) {
      pass();
      for (RecordingSink<SyncResult> recorded : waiting) {
        assertSeen(recorded.result());
      }
      mine.remove();
      poll();
      assertThat(observer.survey().problems())
          .as("no damage but the forged one")
          .hasSizeLessThan(2);
    }

    /** Other processes have to see what an agent has received. */
    private void assertSeen(SyncResult told) {
      for (SyncStatus seen : observer.survey().syncPoints()) {
        if (told.outcome().ofGeneration() && told.generation() == seen.generation()) {
          assertThat(seen.outcome()).hasValue(told.outcome());
        }
      }
    }

    /** Lets the time to the deadline pass, and two seconds more. */
    void pass() {
      for (int seconds : new int[] {15, 15, 1, 1}) {
        pass(Duration.ofSeconds(seconds));
      }
      if (forged.kind().equals("extend")) {
        // It may ask for as much.
        pass(Duration.ofDays(3651));
      }
    }

    private void pass(Duration some) {
      time.advance(some);
      mine.poll();
      other.poll();
    }

    @Override
    public void close() {
      observer.close();
    }
  }
}
