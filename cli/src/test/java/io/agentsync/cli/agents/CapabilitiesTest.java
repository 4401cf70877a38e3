package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.text.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          --user ann --password horse -v       | --user ann --password *** -v
          --token x                            | --token ***
          --api-key 'x y' run                  | --api-key *** run
          --clientSecret "x \\" y" run         | --clientSecret *** run
          --password=a;b,c)d run               | --password=*** run
          --password it's --user ann           | --password *** --user ann
          --password a\\ b run                 | --password *** run
          --password 'never closed             | --password ***
          --db-pass -x3f run                   | --db-pass *** run
          -password x                          | -password ***
          -Ddb.password=a,b -jar app.jar       | -Ddb.password=*** -jar app.jar
          ["--token","x","--user","ann"]       | ["--token",***,"--user","ann"]
          [--token, x, --user, ann]            | [--token, ***, --user, ann]
          root:x@tcp(db:3306)/app              | root:***@tcp(db:3306)/app
          root:x@unix(/run/db.sock)/app        | root:***@unix(/run/db.sock)/app
          root:x@/app                          | root:***@/app
          root:p@s(s):/'#@tcp(db)/app          | root:***@tcp(db)/app
          root:two words@tcp(db)/app           | root:***@tcp(db)/app
          mysql://root:x@tcp(db)/app           | mysql://root:***@tcp(db)/app
          a:x@tcp(h:1)/d,b:y@tcp(h:2)/d        | a:***@tcp(h:1)/d,b:***@tcp(h:2)/d
          --at 12:30 --db root:x@tcp(db)/app   | --at 12:30 --db root:***@tcp(db)/app
          """)
  void verboseMasksTheSecretsOfCommandLinesAndAddresses(String given, String shown) {
    Tool.on(store).run("register", "cy", "--meta", "args=" + given);

    assertThat(narrow().run("registry", "-v").lines()).contains("  metadata: args=" + shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--max-tokens 4096 --tokenizer gpt2 --token-limit 5",
        "--password-file pw.txt --private-key /etc/tls/web.pem",
        "--password --verbose --password -h db",
        "--no-password db --password-stdin image",
        "--sort-key name --bypass cache -p 8080",
        "reset the password tomorrow",
        "root@tcp(db:3306)/app mysql://root@tcp(db)/app",
        "owner:ann@team(infra)",
        "mailto:ann@example.org app:1.2@sha256:ab12"
      })
  void verboseShowsOrdinaryValues(String value) {
    Tool.on(store).run("register", "cy", "--meta", "args=" + value);

    assertThat(narrow().run("registry", "-v").lines()).contains("  metadata: args=" + value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--password horse", "root:horse@tcp(db)/app"})
  void otherTextIsNotMaskedLikeMetadata(String text) {
    assertThat(Secrets.mask(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"SYNCING, true", "'SYNCING,ERROR', true", "ERROR, false", "'SYNCING,ACTIVE', false"})
  void anEmptyTableSaysThatWaitingDoesNotSetTheStatusSyncing(String statuses, boolean says) {
    String notes = Tool.on(store).run("registry", "--status", statuses).err();

    assertThat(notes.contains("own report sets the status SYNCING")).isEqualTo(says);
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
