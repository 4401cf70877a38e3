package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A stop that a released commit has recorded is still neither a failure nor a success. {@code
 * sample-stops.sh} has written the stores.
 */
@Tag("needs-time")
@Timeout(120)
class ReleasedStopsTest {

  private static final String RELEASE = "79f93d73-stops";
  private static final Instant AFTER_THE_RECORDING = Instant.parse("2027-01-01T10:00:00Z");

  @TempDir private Path directory;

  @Test
  void aStopIsStillAStopInADirectory() throws Exception {
    assertStops(RecordedStore.inDirectory(RELEASE, directory));
  }

  @Test
  void aStopIsStillAStopOnPostgres() throws Exception {
    RecordedStore.onPostgres(RELEASE, ReleasedStopsTest::assertStops);
  }

  @Test
  void aStopIsStillAStopOnZooKeeper() throws Exception {
    RecordedStore.onZooKeeper(RELEASE, directory, ReleasedStopsTest::assertStops);
  }

  private static void assertStops(String store) {
    Tool tool = Tool.in(Map.of("AGENT_SYNC_STORE", store)).at(AFTER_THE_RECORDING);
    List<String> facts = new ArrayList<>();
    for (JsonNode alarm : tool.run("stats", "--check", "--json").json().path("unhealthy")) {
      facts.add("alarm for " + alarm.path("id").asString());
    }
    // A store on a server goes by the server's clock, on which the recording keeps getting older.
    for (JsonNode job : tool.run("jobs", "--since=36500d", "--json").json().path("jobs")) {
      facts.add(job.path("job").asString() + " is " + job.path("outcome").asString());
    }

    // The agents "service" and "rotated" have ended with the same exit code as "crashed".
    assertThat(facts)
        .containsExactlyInAnyOrder(
            "alarm for crashed",
            "finished is GOOD",
            "midway is ABANDONED",
            "early is ABANDONED",
            "program is ABANDONED");
  }
}
