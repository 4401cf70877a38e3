package io.agentsync.cli.clients;

import static io.agentsync.cli.clients.RealClient.CLAUDE;
import static io.agentsync.cli.clients.RealClient.CODEX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.clients.ScriptedModel.Job;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Agents in real clients wait for each other, keep their names, and end. */
@EnabledIfSystemProperty(named = LiveProject.PROGRAMS, matches = ".+")
@Tag("needs-special-program")
class ConversationsLiveTest {

  @RegisterExtension final LiveProject project = new LiveProject();

  @Test
  void allClientsMeet_withThePermissionOfSetup_andLeaveWithoutDying() {
    List<RealClient> clients =
        Stream.of(RealClient.values()).filter(RealClient::isInstalled).toList();
    List<String> names = clients.stream().map(RealClient::program).toList();
    String team = String.join(",", names) + ",last";
    clients.forEach(project::setUp);
    List<Job> jobs = new ArrayList<>();
    for (RealClient client : clients) {
      Job job = project.job(client.meet("all", client.program(), team, 300));
      jobs.add(job);
      project.shell("%s '%s' &".formatted(client.withoutTerminal, job.prompt()));
    }
    project.await(
        "all are alive", () -> project.store().registry().getActiveAgents().equals(names));
    assertThat(jobs).noneMatch(job -> job.read().contains("COMPLETED"));

    project.shell("sync-diag arrive all --agent last --with " + team);
    for (String name : names) {
      project.await(
          "all have the payload of " + name,
          () ->
              jobs.stream()
                  .allMatch(job -> job.read().matches("(?s).*Go on\\..*branch of " + name + ".*")));
    }
    project.await("all have left", () -> project.store().registry().agents().isEmpty());
  }

  @ParameterizedTest
  @EnumSource(names = {"CLAUDE", "GEMINI"})
  void clearAndResumeKeepTheAgent_andQuitEndsIt(RealClient client) {
    Terminal api = project.open(client, "api");
    Instant since = project.agent("api").orElseThrow().registeredAt();
    api.type("/clear");
    api.finish(List.of());
    api.type("/resume");
    if (client != CLAUDE) {
      // The first entry is the current conversation.
      api.awaitText("Do job 0");
      api.press("Down");
    }
    api.press("Enter");
    api.awaitText("Finished job 0");
    api.becomes("api");

    assertThat(project.agent("api").map(AgentInfo::registeredAt)).hasValue(since);
    api.quit();
    assertThat(project.agent("api")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aKilledClientIsDead_andKeepsItsNameAfterARestart(RealClient client) {
    project.setUp(client);
    String command = client.command + (client == CODEX ? " --no-daemon" : "");
    project.start(client, command).becomes("api");
    String process = project.agent("api").flatMap(AgentInfo::process).orElseThrow();
    project.shell("kill -9 " + process.split(" ", -1)[1]);
    LiveProject.pause(Duration.ofSeconds(2));

    assertThat(project.agent("api").map(AgentInfo::liveness)).hasValue(Liveness.DEAD);
    project.start(client, command).becomes("api");
  }

  @Test
  void aCallInTheBackgroundWakesItsAgent_whenAllHaveArrived() {
    project.setUp(CLAUDE);
    // A task moves there at once, but any other call only after two minutes.
    String sooner = "env CLAUDE_CODE_MCP_AUTO_BACKGROUND_MS=20000 ";
    Terminal api = project.start(CLAUDE, sooner + CLAUDE.command);
    api.becomes("api");
    Job job = api.begin(CLAUDE.meet("p", "api", "web", 900));
    api.awaitText(job.lastWords());
    assertThat(job.read()).contains("background", "End your turn").doesNotContain("COMPLETED");

    project.shell("sync-diag arrive p --agent web");
    project.await("the model reads the outcome", () -> job.read().contains("api, web. Go on."));
  }

  @ParameterizedTest
  @CsvSource({"CLAUDE, CLAUDE_CONFIG_DIR", "CODEX, CODEX_HOME"})
  void setupForAUserFollowsTheDirectoryOfTheClient(RealClient client, String variable) {
    assumeTrue(client.isInstalled());
    Job job = project.job(client.meet("p", "api", "api", 0));
    project.shell(
        "mv ~/.%1$s ~/moved && export %2$s=$HOME/moved && sync-diag setup --user --allow %1$s && %3$s '%4$s'"
            .formatted(client.program(), variable, client.withoutTerminal, job.prompt()));

    assertThat(job.read()).contains("COMPLETED");
  }
}
