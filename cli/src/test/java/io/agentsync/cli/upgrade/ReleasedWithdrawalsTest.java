package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The reason that a released commit has stored with a withdrawal keeps its meaning. {@code
 * sample-withdrawals.sh} has written the stores.
 */
@Tag("needs-time")
@Timeout(120)
class ReleasedWithdrawalsTest {

  private static final String RELEASE = "8611843e-withdrawals";

  @TempDir private Path directory;

  @Test
  void theReasonsAreStillKnownInADirectory() throws Exception {
    assertReasons(RecordedStore.inDirectory(RELEASE, directory));
  }

  @Test
  void theReasonsAreStillKnownOnPostgres() throws Exception {
    RecordedStore.onPostgres(RELEASE, ReleasedWithdrawalsTest::assertReasons);
  }

  @Test
  void theReasonsAreStillKnownOnZooKeeper() throws Exception {
    RecordedStore.onZooKeeper(RELEASE, directory, ReleasedWithdrawalsTest::assertReasons);
  }

  private static void assertReasons(String store) {
    Tool tool = Tool.in(Map.of("AGENT_SYNC_STORE", store, "COLUMNS", "200"));

    assertThat(tool.run("explain", "draft").out())
        .contains("withdrawn, because its process had died and the team was restarted");
    assertThat(tool.run("diagnose", "review").out()).contains("writer has failed", "no quota");
    assertThat(tool.run("stats", "--check", "--json").json().path("unhealthy"))
        .extracting(it -> it.path("id").asString())
        .containsExactly("review");
  }
}
