package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which calls at a completed barrier of a job or run get the warning of a replay. */
class ReplayedBarrierTest extends SyncJobTestBase {

  private static final Set<String> TEAM = Set.of("a");

  enum Style {
    FUTURE,
    BLOCKING,
    ARRIVE,
    ROUND,
    AFTER
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # first  | minutes | second   | payload | warns
          FUTURE   | 0       | FUTURE   | new     | true
          FUTURE   | 0       | FUTURE   | old     | true
          FUTURE   | 1       | FUTURE   |         | true
          FUTURE   | 0       | BLOCKING |         | true
          BLOCKING | 0       | FUTURE   |         | true
          BLOCKING | 0       | BLOCKING | old     | true
          ARRIVE   | 9       | BLOCKING |         | false
          ARRIVE   | 0       | FUTURE   | old     | false
          ARRIVE   | 0       | BLOCKING | new     | true
          ARRIVE   | 10      | BLOCKING |         | true
          ROUND    | 60      | ROUND    | old     | false
          ROUND    | 0       | ROUND    | new     | true
          FUTURE   | 0       | AFTER    |         | false
          FUTURE   | 0       | AFTER    | new     | true
          """)
  void sp04_aReplayWarns_unlessTheCallOnlyCollectsItsArrival(
      Style first, int minutes, Style second, String payload, boolean warns) throws Exception {
    for (AgentSynchronizer scope : List.of(job.synchronizer(), sync.inRun("r"))) {
      call(scope, first, "old");
      time.advance(Duration.ofMinutes(minutes));
      scope.beginAnew("a");

      SyncResult result = call(scope, second, payload);

      assertThat(result.payload("a", String.class)).contains("old");
      assertThat(result.cause().map(Cause::kind))
          .isEqualTo(warns ? Optional.of(CauseKind.RUN_USED_AGAIN) : Optional.empty());
    }
  }

  private static SyncResult call(AgentSynchronizer scope, Style style, String payload)
      throws Exception {
    SyncOptions.Builder options = SyncOptions.builder();
    if (payload != null) {
      options.payload(payload);
    }
    return switch (style) {
      case FUTURE -> scope.joinOrCreateSyncPoint("p", "a", TEAM, options.build()).get();
      case BLOCKING -> scope.meet("p", "a", TEAM, options.build());
      case ROUND -> scope.meet("p", "a", TEAM, options.round(1).build());
      case AFTER -> scope.meet("p", "a", TEAM, options.after(0).build());
      case ARRIVE -> {
        scope.arrive("p", "a", TEAM, options.build());
        yield scope.awaitSyncPoint("p", 1, Duration.ofMinutes(1)).orElseThrow();
      }
    };
  }
}
