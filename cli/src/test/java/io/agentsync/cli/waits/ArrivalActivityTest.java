package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.RejectedArrival;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code sync} and {@code arrive} record about the activity of a registered agent. */
class ArrivalActivityTest {

  @TempDir Path directory;

  private final ManualTime time = new ManualTime();

  @BeforeEach
  void register() {
    assertThat(run("register", "a").code()).isZero();
    time.advance(Duration.ofSeconds(5));
  }

  private Ran run(String... words) {
    return Tool.on(directory).by(time).run(words);
  }

  private AgentActivity activity() {
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(directory)) {
      return registry.activity("a").orElseThrow();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync", "arrive"})
  void anArrivalIsProgress(String command) {
    run(command, "p", "--agent", "a", "--with", "a");

    assertThat(activity().lastProgress()).isEqualTo(time.now().wall());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sync p --agent a --with b --payload {secret      | its payload is not valid JSON
          arrive p --agent a --with b --payload secret     | its payload is not valid JSON
          sync p --agent a --with b --payload @secret.json | its payload could not be read
          sync p --agent a --with b;c --payload "secret"   | --with contains an invalid agent ID
          sync p --agent a --timeout 5s                    | --timeout needs --with
          sync p --timeout soon --agent=a --with b         | its command line has an invalid value for --timeout
          arrive p --agent a --payload {"a": "secret"}     | its command line is not valid
          """)
  void aRejectionIsRecordedWithoutThePayload(String line, String reason) {
    assertThat(run(line.split(" ")).code()).isEqualTo(2);

    RejectedArrival rejection = activity().rejectedArrival().orElseThrow();
    assertThat(rejection.syncId()).isEqualTo("p");
    assertThat(rejection.reason()).startsWith(reason);
    assertThat(directory.resolve("activity/a.jsonl")).content().doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(ints = {400_000, 2_000_000})
  void aPayloadThatIsTooLargeIsRecorded(int length) {
    run("sync", "p", "--agent", "a", "--with", "b", "--payload", file(length));

    assertThat(activity().rejectedArrival().orElseThrow().reason()).contains("too large");
  }

  private String file(int length) {
    try {
      return "@" + Files.writeString(directory.resolve("big.json"), '"' + "x".repeat(length) + '"');
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aLaterArrivalClearsTheRejection() {
    run("sync", "p", "--agent", "a", "--with", "a", "--payload", "{");
    run("sync", "p", "--agent", "a", "--with", "a");

    assertThat(activity().rejectedArrival()).isEmpty();
  }

  @Test
  void nothingIsRecordedForAnAgentThatIsNotRegistered() {
    run("sync", "p", "--agent", "b", "--with", "a", "--payload", "{");

    assertThat(directory.resolve("activity")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "activity",
        "activity/a.jsonl",
        "activity/a.jsonl/x",
        "tombstones/activity/a.json"
      })
  void damagedActivityChangesNoExitCode(String path) throws IOException {
    Files.createDirectories(directory.resolve(path).getParent());
    Files.writeString(directory.resolve(path), "\n{damaged\n");

    for (String line :
        List.of(
            "arrive p --agent a --with b",
            "list",
            "registry",
            "diagnose",
            "stats --check",
            "cleanup",
            "deregister a",
            "cleanup --stale-agents 0s")) {
      Ran ran = run(line.split(" "));
      assertThat(ran.code()).as("%s: %s%s", line, ran.out(), ran.err()).isZero();
    }
  }
}
