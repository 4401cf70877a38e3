package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** How the results of the batch f are matched with its inputs. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class BatchResultsTest {

  private static final String ECHO = "echo \"$1\"";

  @TempDir Path directory;

  private Tool tool() {
    String store = directory.resolve("store").toString();
    return Tool.in(Map.of("AGENT_SYNC_STORE", store, "AGENT_SYNC_JOB", "j")).inDirectory(directory);
  }

  private Ran batch(String input, String script, String... options) {
    String[] start = Tool.plus(new String[] {"fanout", "f"}, options);
    return tool()
        .reading(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            Tool.plus(start, "--", "sh", "-c", script, "sh"));
  }

  @Test
  void eachJsonLineHasThePositionOfItsInput() {
    batch("9\n10", ECHO);
    assertThat(batch("pear\n9\n10\n9", ECHO, "-o", "jsonl").lines())
        .map(JsonMapper.shared()::readTree)
        .filteredOn(line -> line.has("input"))
        .map(line -> line.get("position") + " " + line.get("input").asString())
        .containsExactlyInAnyOrder("1 pear", "2 9", "3 10", "4 9");
  }
}
