package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that cleans up regularly keeps its size, however it calls the library. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(1_200)
class OldServiceTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          WAY                | NEW IN EACH CALL | ENDINGS
          SYNC_WITH_AGENTS   | ID NAME RUN JOB  | SUCCESS TIMEOUT CANCEL
          MEET_OF_A_SUBCLASS | ID NAME RUN JOB  | SUCCESS TIMEOUT
          EXECUTE            | ID NAME RUN JOB  | SUCCESS TIMEOUT CANCEL
          JOIN_OR_CREATE     | ID NAME RUN JOB  | SUCCESS TIMEOUT CANCEL
          MEET               | ID NAME RUN JOB  | SUCCESS TIMEOUT
          ARRIVE             | ID NAME RUN JOB  | SUCCESS
          AGENT_MEET         | ID NAME RUN JOB  | SUCCESS TIMEOUT
          AGENT_MEET_ASYNC   | ID NAME RUN JOB  | SUCCESS TIMEOUT CANCEL
          PHASES             | ID NAME RUN JOB  | SUCCESS
          GATHER             | ID NAME RUN JOB  | SUCCESS TIMEOUT
          GATHER_ASYNC       | ID NAME RUN JOB  | SUCCESS TIMEOUT CANCEL
          FAN_OUT            | JOB              | SUCCESS TIMEOUT
          FAN_OUT_ASYNC      | JOB              | SUCCESS TIMEOUT CANCEL
          STEP               | JOB              | SUCCESS TIMEOUT
          """)
  void heapThreadsAndDescriptorsStayTheSameAfterTenTimesTheCalls(
      String way, String novelties, String endings) throws Exception {
    List<String> all = new ArrayList<>();
    for (String novelty : novelties.split(" ", -1)) {
      for (String ending : endings.split(" ", -1)) {
        all.add(String.join(",", way, novelty, ending));
      }
    }
    // These two ways keep the most state of their own.
    boolean whole = way.equals("SYNC_WITH_AGENTS") || way.equals("FAN_OUT_ASYNC");
    List<String> rows = whole ? all : TestSize.sample(1, all);
    List<String> arguments = new ArrayList<>(List.of(directory.toString(), "20"));
    arguments.addAll(rows);

    String output =
        PrintedWarnings.outputOf(OldServiceMain.class, arguments.toArray(String[]::new));

    assertThat(output.lines().filter(it -> it.startsWith("GROWTH ")))
        .containsExactlyElementsOf(rows.stream().map(it -> "GROWTH " + it + " {}").toList());
  }
}
