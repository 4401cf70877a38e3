package io.agentsync.cli.clients;

import static io.agentsync.cli.clients.RealClient.CODEX;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.clients.ScriptedModel.Job;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Terminals of Codex are different agents, although they share one server. */
@EnabledIfSystemProperty(named = LiveProject.PROGRAMS, matches = ".+")
@Tag("needs-special-program")
class CodexTerminalsLiveTest {

  @RegisterExtension final LiveProject project = new LiveProject();

  @Test
  void aPromptIsShownForOne_andQuitEndsOnlyOne() {
    Terminal api = project.open(CODEX, "api");
    Terminal web = project.open(CODEX, "web");
    assertThat(process("web")).as("the shared server").isEqualTo(process("api"));
    Job waiting = api.begin(CODEX.meet("p", "api", "web", 900));

    web.askToRun("touch x");
    assertThat(project.needs("web")).isEqualTo("permission to run touch x");
    assertThat(project.needs("api")).isEmpty();

    web.press("Escape");
    web.quit();
    api.awaitText(waiting.lastWords());
    assertThat(waiting.read()).containsPattern("web (needs input from a person|left)");
    LiveProject.pause(Duration.ofMinutes(2));
    assertThat(project.agent("web")).isEmpty();
    assertThat(project.agent("api").map(AgentInfo::liveness)).hasValue(Liveness.ALIVE);

    assertThat(project.start(CODEX, "codex").finish(CODEX.meet("p", "web", "api", 10)))
        .contains("Go on.", "branch of api");
  }

  @Test
  void aNameIsRefusedToAnotherTerminal_butKeptAfterClear() {
    Terminal api = project.open(CODEX, "api");

    assertThat(project.start(CODEX, "codex").finish(CODEX.meet("p", "api", "web", 2)))
        .contains("the name api is in use by another agent");
    api.type("/clear");
    api.becomes("api");
  }

  @Test
  void aConversationWhoseWindowWasClosedDuringMeetEndsAsAdvised() {
    Terminal closed = project.open(CODEX, "api");
    closed.begin(CODEX.meet("p", "api", "web", 900));
    project.await("api waits", () -> project.store().syncPointIds().contains("p"));
    project.shell("tmux kill-session -t " + closed.name());
    String id = project.agent("api").orElseThrow().metadata().get(AgentInfo.CONVERSATION);

    Terminal next = project.start(CODEX, "codex");
    assertThat(next.finish(CODEX.meet("p", "api", "web", 0)))
        .contains("still waiting at p#1", "`codex resume %s`".formatted(id));
    Terminal resumed = project.start(CODEX, "codex resume " + id);
    resumed.press("Escape");
    resumed.quit();
    next.becomes("api");
  }

  @Test
  void anUnattendedRunWaitsForASlowServer_ifItIsRequired() {
    project.setUp(CODEX);
    project.shell(
        """
        sed -i /mcp_optional_startup_grace_ms/d ~/.codex/config.toml
        mv ../bin/sync-diag ../bin/real
        printf '#!/bin/sh\\nsleep 12; exec real "$@"' >../bin/sync-diag && chmod +x ../bin/sync-diag\
        """);
    Job job = project.job(CODEX.meet("p", "api", "api", 0));
    project.shell(
        "codex exec -c mcp_servers.agent-sync.required=true '%s'".formatted(job.prompt()));

    assertThat(job.read()).contains("COMPLETED");
  }

  @Test
  void anAgentOfExecEndsWithItsTerminal_andIsBackWithResume() {
    project.setUp(CODEX);
    Terminal api = project.start(CODEX, "sync-diag exec api -- codex");
    Terminal web = project.start(CODEX, "sync-diag exec web -- codex");
    web.askToRun("touch x");
    assertThat(project.needs("api")).as("api, which has started the server").isEmpty();
    web.press("Escape");
    api.becomes("api");
    web.becomes("web");

    web.quit();
    assertThat(project.store().registry().getActiveAgents()).containsExactly("api");
    project.start(CODEX, "sync-diag exec web -- codex resume --last").becomes("web");
  }

  @Test
  void withoutTheSharedServer_anAgentOfExecIsKnownBeforeItsFirstCall() {
    project.setUp(CODEX);
    project.start(CODEX, "sync-diag exec api -- codex --no-daemon").askToRun("touch x");

    assertThat(project.needs("api")).isEqualTo("permission to run touch x");
  }

  @Test
  void aWorktreeWithoutTheFilesOfSetupWorks() {
    project.setUp(CODEX);
    project.shell("git worktree add -q ../tree && cp -r .codex ../tree");
    Terminal api = project.start(CODEX, "cd ../tree && codex");

    api.becomes("api");
  }

  private String process(String agent) {
    return project.agent(agent).flatMap(AgentInfo::process).orElseThrow();
  }
}
