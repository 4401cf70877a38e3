package io.agentsync.cli.stores;

import static io.agentsync.cli.stores.ZooKeeperToolTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool on a store in PostgreSQL. */
@Tag("needs-time")
class PostgresToolTest {

  @Test
  void anUnreachableServerExitsWith4_andIsNamed() throws IOException {
    String server = "127.0.0.1:" + ZooKeeperToolTest.unused();

    Ran ran = run("postgresql://" + server + "/agents?connect-timeout=1s", "list");

    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains(server);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "list --json", "doctor", "stats --check", "exec a true"})
  void aPasswordInTheLocationIsRefused_andInNoOutput(String call) {
    Ran ran = run("", "--store postgresql://me:secret@127.0.0.1:1/agents " + call);

    assertThat(ran.out() + ran.err())
        .contains("AGENT_SYNC_STORE", ".pgpass")
        .doesNotContain("secret");
  }

  @Test
  void theScriptIsPrintedWithoutAServer() {
    assertThat(run("postgresql://me@127.0.0.1:1/agents?schema=team", "doctor --sql").out())
        .contains("CREATE TABLE journal", "GRANT USAGE ON SCHEMA \"team\" TO \"me\"");
  }
}
