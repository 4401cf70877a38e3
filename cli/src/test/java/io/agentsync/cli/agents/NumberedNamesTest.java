package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** People see w2 before w10, and programs keep the alphabetical order. */
class NumberedNamesTest {

  @TempDir private Path directory;
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build();
    for (String number : List.of("2", "10")) {
      sync.registry().registerUnattended("w" + number, "", List.of());
      sync.createSyncPoint("p" + number, Set.of("lead", "w2", "w10"));
    }
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private String run(String line) {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "200", "NO_COLOR", "1"))
        .onTerminal()
        .run(line.split(" ", -1))
        .out();
  }

  private void arrive() {
    run("arrive p2 --agent lead --with lead,w2,w10");
  }

  @ParameterizedTest
  @CsvSource({
    "registry, w2, w10",
    "registry -o plain, w10, w2",
    "registry -o json, w10, w2",
    "list --sort id, p2, p10",
    "list --sort id -o plain, p10, p2",
    "list --sort id -o json, p10, p2"
  })
  void rowsAreInTheOrderForTheirReader(String line, String first, String second) {
    assertThat(run(line).replace(directory.toString(), "").split(second, -1)[0]).contains(first);
  }

  @Test
  void aDiagnosisListsItsAgentsByValue() {
    assertThat(run("diagnose p2")).containsPattern("(?m)^w2 .*\\Rw10 ");
  }

  @Test
  void aSentenceInJsonIsSortedByValue() {
    arrive();
    assertThat(run("diagnose p2 -o json")).contains("w2 and w10").doesNotContain("w10 and w2");
  }

  @Test
  void anArrayInJsonStaysAlphabetical() {
    arrive();
    assertThat(run("diagnose p2 -o json").replaceAll("\\s", ""))
        .contains("\"missing\":[\"w10\",\"w2\"]")
        .doesNotContain("\"w2\",\"w10\"");
  }

  @Test
  void evidenceNamesTheAgentThatItIsAbout() {
    run("status w2 ACTIVE --action second");
    run("status w10 ACTIVE --action tenth");
    arrive();
    assertThat(run("diagnose p2").lines().filter(it -> it.contains("tenth")))
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it).contains("w10"));
  }
}
