package io.agentsync.cli.clients;

import static io.agentsync.cli.clients.RealClient.GEMINI;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.clients.ScriptedModel.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After Esc, Gemini CLI does not cancel the call, and drops its response. */
@EnabledIfSystemProperty(named = LiveProject.PROGRAMS, matches = ".+")
@Tag("needs-special-program")
class GeminiEscapeLiveTest {

  @RegisterExtension final LiveProject project = new LiveProject();

  private final Map<String, Object> arguments =
      new HashMap<>(
          Map.of("sync_point", "p", "agent", "api", "wait_seconds", 80, "wait_for_previous", true));

  /** Interrupts a call, ends its wait with a command, and returns the terminal. */
  private Terminal interrupt(List<Step> call, String command) {
    project.setUp(GEMINI);
    Terminal api = project.start(GEMINI, GEMINI.command);
    api.begin(call);
    project.await("api has called", () -> project.agent("api").isPresent());
    api.press("Escape");
    api.awaitText("cancelled");
    project.shell(command);
    // Nothing shows when the server has sent the response that the client drops.
    LiveProject.pause(Duration.ofSeconds(3));
    return api;
  }

  @Test
  void anAgentGetsTheOutcomeOfAnInterruptedMeet() {
    arguments.put("with", List.of("web"));
    List<Step> meet = GEMINI.call("meet", arguments);
    Terminal api = interrupt(meet, "sync-diag arrive p --agent web --with api --payload '\"42!\"'");

    assertThat(api.finish(meet))
        .containsSubsequence("after=1", "Only if", "after=0")
        .doesNotContain("stale", "42!", "unknown argument");
    arguments.put("after", 0);
    assertThat(api.finish(GEMINI.call("meet", arguments))).contains("Go on", "42!");
  }

  @Test
  void aLeadGetsTheResultsOfAnInterruptedGather() {
    arguments.put("from", List.of("web"));
    List<Step> gather = GEMINI.call("gather", arguments);
    Terminal api = interrupt(gather, "sync-diag deliver p --agent web --payload '\"42!\"'");

    String refusal = api.finish(gather);
    Matcher cursor = Pattern.compile("cursor=([\\w-]+)").matcher(refusal);
    assertThat(cursor.find()).as(refusal).isTrue();
    assertThat(refusal).doesNotContain("42!");
    arguments.put("cursor", cursor.group(1));
    assertThat(api.finish(GEMINI.call("gather", arguments))).contains("Go on", "42!");
  }
}
