package io.agentsync.cli.clients;

import static io.agentsync.cli.clients.RealClient.CLAUDE;
import static io.agentsync.cli.clients.RealClient.CODEX;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.clients.ScriptedModel.Job;
import io.agentsync.cli.clients.ScriptedModel.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a real client asks a person, and what others learn of it. */
@EnabledIfSystemProperty(named = LiveProject.PROGRAMS, matches = ".+")
@Tag("needs-special-program")
class PromptsLiveTest {

  private static final String IDLE = "an answer or the next task; idle since its turn ended";

  @RegisterExtension final LiveProject project = new LiveProject();

  private void awaitNeeds(String text) {
    project.await(
        "api needs \"%s\"".formatted(text),
        Duration.ofSeconds(2),
        () -> project.needs("api").equals(text));
  }

  @ParameterizedTest
  @EnumSource
  void needsYouFollowsThePromptWithinTwoSeconds(RealClient client) {
    Terminal api = project.open(client, "api");
    String command = "touch 'a b' && timeout 5 tail -f 'a b'";
    Job failing = api.askToRun(command);
    awaitNeeds("permission to run " + command);
    LiveProject.pause(Duration.ofSeconds(3));
    assertThat(project.needs("api")).as("while the prompt is open").isNotEmpty();
    api.press("Enter");
    awaitNeeds("");
    api.awaitText(failing.lastWords());
    awaitNeeds(IDLE);

    api.askToRun("touch refused");
    awaitNeeds("permission to run touch refused");
    api.press("Escape");
    awaitNeeds("an answer or the next task");

    if (client == CODEX) {
      // Only there it asks questions.
      api.type("/plan");
    }
    Job asking = api.begin(client.ask("Which paint?"));
    api.awaitText("Blue");
    awaitNeeds("an answer: Which paint?");
    api.press("Enter");
    api.awaitText(asking.lastWords());
    awaitNeeds(IDLE);
  }

  @ParameterizedTest
  @EnumSource
  void aModelThatEndsItsTurnWhileOthersWaitIsRemindedOnce_andIsThenIdle(RealClient client) {
    project.setUp(client);
    Terminal api = project.start(client, client.command);
    assertThat(api.finish(client.call("check_in", Map.of("agent", "api"))))
        .contains("You are checked in as api");
    project.await("api is idle", () -> project.needs("api").equals(IDLE));
    project.shell("sync-diag arrive merge --agent web --with api");

    // The model reacts to the reminder with a tool call, but does not meet.
    List<Step> steps = new ArrayList<>(List.of(Step.END_OF_TURN));
    steps.addAll(client.call("status", Map.of()));
    Job job = api.begin(steps);
    project.await("the model has called status", () -> job.read().contains("SYNCING"));
    project.await("api is idle again", () -> project.needs("api").equals(IDLE));
    LiveProject.pause(Duration.ofSeconds(3));

    assertThat(job.read())
        .contains("call meet now, as agent api at sync_point merge")
        .doesNotContainPattern("SYNCING.*call meet now");
    assertThat(project.agent("api").orElseThrow().lastAction().orElseThrow())
        .matches("tool call: .*status");
  }

  @ParameterizedTest
  @EnumSource
  void aPromptSaysWhichAgentWaits(RealClient client) {
    Terminal api = project.open(client, "api");
    project.shell("sync-diag arrive merge --agent web --with api");
    api.askToRun("touch x");

    assertThat(api.screen())
        .containsPattern("agent-sync: web has been waiting for api at merge for \\d+s");
  }

  @Test
  void aUsageLimitNeedsAPerson() {
    Terminal api = project.open(CLAUDE, "api");
    api.begin(List.of(Step.USAGE_LIMIT));
    api.awaitText("429");

    awaitNeeds("help: it has reached a usage limit");
  }

  @ParameterizedTest
  @EnumSource(names = {"CLAUDE", "CODEX"})
  void theChoiceOfThePersonExcusesAnAgent(RealClient client) {
    Terminal api = project.open(client, "api");
    Job job = api.begin(proposal(client));
    api.awaitText("api proposes continuing without docs");
    assertThat(project.store().getSyncStatus("merge").open()).isTrue();

    if (client == CLAUDE) {
      api.press("Right", "Down", "Space", "Enter", "Enter");
    } else {
      api.press("Down", "Enter");
    }
    api.awaitText(job.lastWords());
    assertThat(job.read()).contains("Your user has excused docs");
    assertThat(project.store().getSyncStatus("merge").open()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aClientWithoutAPersonExcusesNoAgent(RealClient client) {
    project.setUp(client);
    Job job = project.job(proposal(client));
    project.shell("%s '%s'".formatted(client.withoutTerminal, job.prompt()));

    assertThat(job.read()).contains("Your proposal was recorded.", "excuse 'merge#1' docs");
    assertThat(project.store().getSyncStatus("merge").missing()).containsExactly("docs");
  }

  private List<Step> proposal(RealClient client) {
    project.shell("sync-diag arrive merge --agent api --with docs");
    return client.call(
        "propose",
        Map.of("sync_point", "merge", "agent", "api", "without", "docs", "reason", "late"));
  }
}
