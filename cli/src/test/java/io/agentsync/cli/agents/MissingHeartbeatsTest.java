package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent from {@code register} has sent no heartbeat for over a minute. */
class MissingHeartbeatsTest {

  private static final Pattern COMMAND = Pattern.compile("seconds: sync-diag (.*?) Or ");

  @TempDir Path store;

  private final ManualTime time = new ManualTime();

  @BeforeEach
  void register() {
    run("register busy");
    time.advance(Duration.ofSeconds(65));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status busy ACTIVE --action testing",
        "status busy ACTIVE",
        "arrive q --agent busy --with busy"
      })
  void theRegistryNamesTheCommandIfTheAgentHasWrittenSince(String command) {
    run(command);

    assertThat(run("registry")).contains("SUSPECT", "has sent no heartbeat", "heartbeat busy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stats --changes", "stats --check --require-alive busy", "diagnose"})
  void soDoesTheAlarm(String command) {
    run("status busy ACTIVE");

    assertThat(run(command)).contains("has sent no heartbeat", "sync-diag heartbeat");
  }

  @Test
  void soDoesTheCauseOfAWait() {
    run("status busy ACTIVE");
    run("arrive p --agent lead --with busy");

    assertThat(run("diagnose p")).contains("busy has sent no heartbeat", "heartbeat busy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --run 7", " --job 7"})
  void theCommandInTheCauseRemovesThatCause(String scope) {
    run("register slow" + scope);
    time.advance(Duration.ofSeconds(65));
    run("status slow ACTIVE" + scope);
    run("arrive p --agent lead --with slow" + scope);
    Matcher advice = COMMAND.matcher(run("diagnose p" + scope));
    assertThat(advice.find()).isTrue();

    run(advice.group(1));

    assertThat(run("diagnose p" + scope)).contains("slow").doesNotContain("heartbeat");
  }

  @ParameterizedTest
  @ValueSource(strings = {"registry", "diagnose p"})
  void theExampleIsForTheAgentThatIsNamedFirst(String command) {
    run("register w10");
    run("register w2");
    time.advance(Duration.ofSeconds(65));
    run("status w10 ACTIVE");
    run("status w2 ACTIVE");
    run("arrive p --agent lead --with w2,w10");

    assertThat(run(command)).contains("w2 and w10", "heartbeat w2");
  }

  @Test
  void anEarlierGenerationKeepsThatAdvice() {
    run("status busy ACTIVE");
    run("arrive p --agent lead --with busy --timeout 1m");
    time.advance(Duration.ofMinutes(2));
    run("arrive p --agent lead --with busy --timeout 1m");

    assertThat(run("diagnose p#1")).contains("restart it", "heartbeat busy");
  }

  @Test
  void anAgentThatHasWrittenNothingIsToBeRestarted() {
    assertThat(run("registry")).contains("Check busy and restart it").doesNotContain("heartbeat");
  }

  private String run(String command) {
    Tool.Ran ran = Tool.on(store).by(time).run(command.split(" ", -1));
    return (ran.out() + ran.err()).replaceAll("\\s+", " ");
  }
}
