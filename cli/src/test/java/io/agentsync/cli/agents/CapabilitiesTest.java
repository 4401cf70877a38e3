package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code registry} finds and shows roles and capabilities. */
class CapabilitiesTest {
  @TempDir Path store;

  @BeforeEach
  void register() {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      sync.registry().registerUnattended("ann", "data_processor", List.of("search", "shell"));
      sync.registry().registerUnattended("bob", "", List.of("search", "read,write"));
      sync.registry().updateAgentStatus("ann", AgentStatus.ACTIVE, "reading the input files");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          search            | ann bob
          shell,search      | ann
          read,write        | bob
          read,write,search | bob
          read              | ''
          search,fly        | ''
          """)
  void aListFindsTheAgentsThatHaveAllOfIt(String list, String found) {
    assertThat(
            String.join(
                " ",
                Tool.on(store)
                    .run("registry", "--capability", list, "--json")
                    .json()
                    .findValuesAsString("id")))
        .isEqualTo(found);
  }

  @Test
  void verboseShowsRolesAndCapabilitiesOnANarrowScreen() {
    Tool.Ran screen = narrow().run("registry", "-v");

    assertThat(screen.out()).contains("role: data_processor", "capabilities: search, shell");
    assertThat(screen.lines()).allMatch(it -> it.length() <= 80 || it.startsWith("Store"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          version=7.3.1                 | version=7.3.1
          max_tokens=4096               | max_tokens=4096
          db_password=two words         | db_password=***
          tokenLimit=4096               | tokenLimit=4096
          auth_port=8443                | auth_port=8443
          pin=1234                      | pin=***
          pwd=1234                      | pwd=***
          passphrase=123456             | passphrase=***
          api_key=1234567               | api_key=***
          password_prod=123456          | password_prod=***
          db.pw=hunter2                 | db.pw=***
          github-pat=hunter2            | github-pat=***
          clientSecretValue=abc         | clientSecretValue=***
          url=https://ann:hunter22@host | url=https://ann:***@host
          """)
  void verboseShowsMetadataWithoutSecrets(String given, String shown) {
    Tool.on(store).run("register", "cy", "--meta", given);

    assertThat(narrow().run("registry", "-v").lines()).contains("  metadata: " + shown);
  }

  @Test
  void verboseCutsLongMetadata() {
    Tool.on(store).run("register", "cy", "--meta", "card=" + "word ".repeat(100) + "finis");

    assertThat(narrow().run("registry", "-v").out()).contains("card=word").doesNotContain("finis");
  }

  @Test
  void thePlainScreenSaysSo() {
    assertThat(narrow().run("registry").out()).contains("Not shown: ", "-v shows roles");
  }

  private Tool narrow() {
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "COLUMNS", "80", "NO_COLOR", "1"))
        .onTerminal();
  }
}
