package io.agentsync.internal.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which records of {@code b} the rules get, while {@code a} is waiting for it at {@code p}. A row
 * has its steps, one second apart, and the records that still apply. {@link #play} has the steps.
 */
class PresentTest {

  private static final Set<String> TEAM = Set.of("a", "b", "c");
  private static final SyncOptions OPTIONS =
      SyncOptions.builder().timeout(Duration.ofDays(1)).build();

  private final String location = "memory://" + UUID.randomUUID();
  private final ManualTime time = new ManualTime();
  private final AgentSynchronizer sync =
      AgentSynchronizer.builder().store(location).time(time).build();

  @AfterEach
  void close() {
    sync.close();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          awaited                                   | ''
          awaited refused                           | refusal
          awaited starts refused                    | refusal
          awaited starts refused leaves             | departure refusal
          awaited refused starts                    | ''
          awaited refused starts leaves             | departure
          awaited refused starts fails              | failure
          awaited refused withdraws                 | arrival
          passes awaited                            | arrival
          passes later awaited                      | arrival
          starts passes leaves awaited              | arrival departure
          passes starts awaited                     | ''
          passes starts leaves awaited              | departure
          aborted awaited                           | arrival failed-wait previous
          aborted awaited later                     | arrival failed-wait previous
          aborted later awaited                     | arrival
          aborted starts awaited                    | ''
          aborted starts leaves awaited             | departure
          aborted waits-elsewhere awaited           | arrival
          starts aborted fails awaited              | arrival failed-wait failure previous
          starts aborted awaited later fails        | arrival failure
          starts fails awaited                      | failure
          starts fails starts awaited               | ''
          starts fails passes awaited               | arrival
          starts leaves passes awaited              | arrival
          """)
  void theRulesGetOnlyWhatStillApplies(String steps, String expected) {
    for (String step : steps.split(" ", -1)) {
      play(step);
      time.advance(Duration.ofSeconds(1));
    }
    MissingAgent b = missing();

    Map<String, Optional<?>> records = new TreeMap<>();
    records.put("arrival", b.lastSeen());
    records.put("refusal", b.refusal());
    records.put("failed-wait", b.lastFailure());
    records.put("previous", b.previous());
    records.put("departure", b.leftAt());
    records.put("failure", b.failure());
    records.values().removeIf(Optional::isEmpty);

    assertThat(String.join(" ", records.keySet())).isEqualTo(expected);
  }

  private void play(String step) {
    switch (step) {
      case "awaited" -> sync.arrive("p", "a", TEAM, OPTIONS);
      case "starts" -> {
        sync.registry().deregisterAgent("b");
        sync.registry().registerUnattended("b", "", List.of());
      }
      case "leaves" -> sync.registry().deregisterAgent("b");
      case "fails" -> sync.registry().updateAgentStatus("b", AgentStatus.ERROR, "exit code 1");
      case "refused" -> sync.joinOrCreateSyncPoint("p", "b", Set.of("x"), OPTIONS).join();
      case "withdraws" ->
          sync.withdraw("p", sync.arrive("p", "b", TEAM, OPTIONS).generation(), "b");
      case "passes" -> sync.arrive("q", "b", Set.of("b"), OPTIONS);
      case "waits-elsewhere" -> sync.arrive("q", "b", Set.of("x"), OPTIONS);
      case "aborted" -> {
        sync.arrive("p", "b", TEAM, OPTIONS);
        time.advance(Duration.ofSeconds(1));
        sync.abortSync("p", null);
      }
      case "later" -> time.advance(Duration.ofMinutes(10));
      default -> throw new IllegalArgumentException(step);
    }
  }

  private MissingAgent missing() {
    StoreView store = StoreView.of(Engines.open(location, Durability.PROCESS));
    Space space = SyncSpaces.syncPoints(Scope.NONE);
    List<Subject> points = RelatedSyncPoints.ofOneSpace(store, time).in(space);
    Subject p = points.stream().filter(it -> it.name().id().equals("p")).findFirst().orElseThrow();
    Facts.Registry registry = new Registries(store, time).in(space);
    LastSeenIndex index =
        new LastSeenIndex(points.stream().map(Subject::seen).toList(), id -> List.of());
    Facts facts =
        new Facts(
            p.status(),
            false,
            Optional.empty(),
            Map.of(),
            Map.of(),
            p.newest().orElseThrow().mismatches(),
            List.of(),
            List.of(),
            List.of(),
            registry,
            Optional.empty(),
            false,
            p.past(),
            Set.of(),
            time.now(),
            Optional.empty(),
            List.of(),
            Scope.NONE,
            id -> Present.isEndOutdated(id, registry, () -> index, Instant.MAX));
    return new MissingAgent("b", facts, Map.of("p", facts), index, Instant.MAX, new HashMap<>());
  }
}
