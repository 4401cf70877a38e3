package io.agentsync.internal.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.internal.codec.AgentRecordCodec;
import io.agentsync.internal.codec.ForgedRecords;
import io.agentsync.internal.codec.ForgedRecords.Forged;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What other programs say about agents may hold any value, too. The registry keeps working, and an
 * agent that was deregistered can be registered again.
 */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("needs-time")
class ForgedAgentRecordsTest {

  private static final String MINE = "MINE";
  private static final String SESSION = "SESSION";

  private static final Map<String, String> COUNTING =
      Map.ofEntries(
          Map.entry("registration", "\"MINE\""),
          Map.entry("replaces", "\"MINE\""),
          Map.entry("session", "\"SESSION\""),
          Map.entry("number", "2"),
          Map.entry("slot", "0"),
          Map.entry("journal.number", "1"),
          Map.entry("journal.after", "1"),
          Map.entry("removed.after", "\"MINE\""),
          Map.entry("metadata", "{\"k\":\"v\"}"),
          Map.entry("at", "\"1970-01-01T01:00:00.000Z\""),
          Map.entry("boot", "\"boot\""),
          Map.entry("timens", ""),
          Map.entry("mono", "3600000000000"));

  private static final List<Forged> ALL = ForgedRecords.of("agent-record", COUNTING);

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
            assertThat(AgentRecordCodec.decode(forged.line().getBytes(UTF_8))).isNotNull());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void j04_oneThatBeginsAJournal(String kind) {
    assertHarmless(
        kind,
        scene -> {
          String first = scene.forged.line().replace("\"replaces\":\"MINE\",", "");
          scene.append(first.replace("\"number\":2", "\"number\":1"));
          scene.use();
        });
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void j04_oneAboutAnAgentThatIsRegistered(String kind) {
    assertHarmless(
        kind,
        scene -> {
          String op = scene.mine.register("x").op();
          scene.append(scene.forged.line().replace(MINE, op));
          scene.use();
        });
  }

  @Test
  void r03_oneInTheNotesOfASession() {
    List<Forged> cells =
        ForgedRecords.of(
            "session-cell",
            Map.of("agent", "\"x\"", "n", "1", "end", "1", "at", "\"1970-01-01T01:00:00.000Z\""));
    assertHarmless(
        cells.stream().filter(cell -> cell.line().length() <= Session.MAX_NOTE_BYTES).toList(),
        scene -> {
          int slot = scene.mine.register("x").slot().orElseThrow();
          byte[] cell = scene.forged.line().getBytes(UTF_8);
          scene.mine.session.note(new TreeMap<>(Map.of(slot, cell)));
          scene.use();
        });
  }

  private static void assertHarmless(String kind, Consumer<Scene> play) {
    assertHarmless(ALL.stream().filter(forged -> forged.kind().equals(kind)).toList(), play);
  }

  private static void assertHarmless(List<Forged> records, Consumer<Scene> play) {
    List<String> harmed = new ArrayList<>();
    for (Forged forged : TestSize.sample(10, records)) {
      try (Scene scene = new Scene(forged)) {
        play.accept(scene);
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        harmed.add(forged + ": " + e);
      }
    }
    assertThat(harmed).isEmpty();
  }

  /** A store with one agent, and two processes that speak for it. */
  private static final class Scene implements AutoCloseable {
    final Forged forged;
    final TestRegistry mine;
    private final TestRegistry other;
    private final ManualClock time = new ManualClock("boot");
    private final JournalStore store;
    private final AgentSynchronizer observer;

    Scene(Forged forged) {
      this.forged = forged;
      String location = "memory://forged-" + UUID.randomUUID();
      this.store = Engines.open(location, Durability.PROCESS);
      this.mine = new TestRegistry(store, time);
      this.other = new TestRegistry(store, time);
      this.observer = AgentSynchronizer.builder().store(location).time(time).build();
    }

    void append(String line) {
      try (Journal journal = store.create(AgentJournals.of("x"))) {
        journal.append(List.of(line.replace(SESSION, mine.session.id()).getBytes(UTF_8)));
      }
    }

    void use() {
      poll();
      for (TestRegistry registry : List.of(mine, other)) {
        try {
          registry.register("x");
        } catch (AgentConflictException held) {
          assertThat(held).hasMessageContaining("x");
        }
        registry.agents.updates().heartbeat(AgentJournals.of("x"));
        registry
            .agents
            .updates()
            .update(AgentJournals.of("x"), AgentStatus.SYNCING, Optional.of("waits"));
        time.advance(Duration.ofSeconds(2));
        poll();
      }
      mine.agents.updates().deregister(AgentJournals.of("x"));
      assertThat(other.register("x").session()).hasValue(other.session.id());
      poll();
    }

    private void poll() {
      RegistrySurvey survey = InternalAccess.admin(observer).reports().registry();
      survey.stats();
      assertThat(survey.problems()).as("no damage but the forged one").hasSizeLessThan(2);
      try {
        observer.registry().getAgent("x");
      } catch (StoreException damaged) {
        assertThat(survey.problems()).isNotEmpty();
      }
      observer.cleanup(
          new CleanupOptions(
              Duration.ZERO, Set.of(SyncState.COMPLETED), Optional.of(Duration.ofDays(1)), true));
    }

    @Override
    public void close() {
      mine.close();
      other.close();
      observer.close();
    }
  }
}
