package io.agentsync.cli.clients;

import static io.agentsync.cli.clients.RealClient.CODEX;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.clients.ScriptedModel.Job;
import io.agentsync.model.text.ShellWord;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A real client works on, whatever is missing, broken or slow on our side. */
@EnabledIfSystemProperty(named = LiveProject.PROGRAMS, matches = ".+")
@Tag("needs-special-program")
class NeverInTheWayLiveTest {

  @RegisterExtension final LiveProject project = new LiveProject();

  /** Each is a command that runs before the client, with the hook script in {@code $script}. */
  enum Trouble {
    NO_SCRIPT("rm $script"),
    SCRIPT_HANGS("echo 'sleep 600' >$script"),
    NO_STORE("rm -r .git/agent-sync && touch .git/agent-sync"),
    NO_SYNC_DIAG("rm ../bin/sync-diag"),
    NO_JAVA(
        "for it in $JAVA_HOME /usr/lib/jvm; do mount -t tmpfs none $it; done; ! sync-diag --version"),
    FULL_DISK(
        "mount -t tmpfs -o size=4k none .git/agent-sync && ! cat /dev/zero >.git/agent-sync/x"),
    NO_PERMISSION("chmod 0 .git/agent-sync $script");

    private final String command;

    Trouble(String command) {
      this.command = command;
    }

    String in(RealClient client) {
      return "script=%s && %s".formatted(client.hookScript(), command);
    }
  }

  static Stream<Arguments> troubles() {
    return Stream.of(RealClient.values())
        .flatMap(client -> Stream.of(Trouble.values()).map(it -> Arguments.of(client, it)));
  }

  @ParameterizedTest
  @MethodSource("troubles")
  void aClientFinishesItsJob(RealClient client, Trouble trouble) {
    project.setUp(client);
    Job job = project.job(client.meet("p", "api", "web", 0));
    // Without a terminal, Codex cannot ask whether to trust our hooks.
    String trust = client == CODEX ? "--dangerously-bypass-hook-trust" : "";
    String session =
        "%s && setpriv --bounding-set=-dac_override,-dac_read_search %s %s '%s'"
            .formatted(trouble.in(client), client.withoutTerminal, trust, job.prompt());

    assertThat(project.shell("unshare --mount sh -c " + ShellWord.of(session)))
        .contains(job.lastWords());
  }

  @ParameterizedTest
  @EnumSource
  void aRunningClientStillAsksAndEnds_whenTheScriptHangsOrSetupIsRemoved(RealClient client) {
    Terminal api = project.open(client, "api");
    String removal =
        "rm %s; sync-diag setup --remove %s".formatted(client.hookScript(), client.program());
    for (String trouble : List.of(Trouble.SCRIPT_HANGS.in(client), removal)) {
      project.shell(trouble);
      Job job = api.askToRun("touch done");
      api.press("Enter");
      api.awaitText(job.lastWords());
      assertThat(project.shell("ls && rm done")).contains("done");
    }
    api.quit();
  }
}
