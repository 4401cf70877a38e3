package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code sync} tells the script c when a and b have reached the quorum without it. */
@Timeout(60)
@Tag("needs-time")
class MissedQuorumTest {

  private static final String WARNING = "missed the quorum";

  @TempDir Path directory;
  private final List<Process> commands = new ArrayList<>();

  @AfterEach
  void stopCommands() throws InterruptedException {
    for (Process command : commands) {
      command.destroyForcibly().waitFor();
    }
    commands.clear();
  }

  /** Closes its session, which every later call in this JVM would share. */
  private void start(String agent) throws IOException {
    try (AgentSynchronizer exec = AgentSynchronizer.open(directory.toString())) {
      InternalAccess.admin(exec).commands().actAsExec();
      commands.add(exec.registry().startAgent(agent, "", new ProcessBuilder("cat")));
    }
  }

  private String sync(String agent, String options) {
    Ran ran = Tool.on(directory).run(("sync p --agent " + agent + options).split(" ", -1));
    assertThat(ran.code()).as("%s", ran).isZero();
    return ran.err();
  }

  /** Returns what both scripts have printed to stderr. */
  private String meet(String one, String other, String options) {
    CompletableFuture<String> first =
        CompletableFuture.supplyAsync(() -> sync(one, options), it -> new Thread(it).start());
    return sync(other, options) + first.join();
  }

  private String pair(String one, String other) {
    return meet(one, other, " --with a,b,c,d --quorum 2");
  }

  @Test
  void aLateScriptIsToldOfJobsAndRuns() throws IOException {
    start("c");
    pair("a", "b");

    assertThat(pair("c", "d"))
        .startsWith("sync-diag: warning: c missed the quorum of p#1, and is in the next generation")
        .contains("only in a shared job or run");
  }

  @Test
  void twoLateScriptsAreBothWarned() throws IOException {
    start("c");
    start("d");
    pair("a", "b");

    assertThat(pair("c", "d")).contains("c " + WARNING, "d " + WARNING);
  }

  @Test
  void aQuorumThatIsTakenFromTheLastGenerationCountsToo() throws IOException {
    start("c");
    pair("a", "b");

    assertThat(meet("c", "d", "")).contains(WARNING);
  }

  @Test
  void anArrivalOfAnEarlierStartDoesNotCount() throws Exception {
    start("c");
    pair("c", "d");
    stopCommands();
    Tool.on(directory).run("deregister", "c");
    start("c");
    pair("a", "b");

    assertThat(pair("c", "d")).contains(WARNING);
  }

  @Test
  void quietIsSilent() throws IOException {
    start("c");
    pair("a", "b");

    assertThat(meet("c", "d", " --with a,b,c,d --quorum 2 -q")).isEmpty();
  }

  @Test
  void aWorkerThatPairsUpAgainIsNotWarned() throws IOException {
    start("c");
    pair("c", "d");
    pair("a", "b");

    assertThat(pair("c", "d")).doesNotContain(WARNING);
  }

  @Test
  void aNewcomerAmongWorkersThatPairUpIsNotWarned() throws IOException {
    start("c");
    pair("a", "b");
    pair("a", "b");

    assertThat(pair("c", "d")).doesNotContain(WARNING);
  }

  @Test
  void aCleanupDoesNotHideTheFirstArrival() throws IOException {
    start("c");
    pair("c", "d");
    Tool.on(directory).run("cleanup");
    pair("a", "b");

    assertThat(pair("c", "d")).doesNotContain(WARNING);
  }

  @Test
  void aScriptThatWasStartedAfterTheQuorumIsNotWarned() throws IOException {
    pair("a", "b");
    start("c");

    assertThat(pair("c", "d")).doesNotContain(WARNING);
  }

  @Test
  void anAgentWithoutExecIsNotWarned() {
    Tool.on(directory).run("register", "c");
    pair("a", "b");

    assertThat(pair("c", "d")).doesNotContain(WARNING);
  }

  @Test
  void theQuorumOfAnotherTeamCausesNoWarning() throws IOException {
    start("c");
    meet("a", "b", " --with a,b,d --quorum 2");

    assertThat(pair("c", "d")).doesNotContain(WARNING);
  }

  @Test
  void aQuorumOfOneCausesNoWarning() throws IOException {
    start("c");
    sync("a", " --with c --quorum 1");

    assertThat(sync("c", " --with a --quorum 1")).isEmpty();
  }

  @Test
  void inASharedRunTheLateScriptGetsTheFirstOutcome() throws IOException {
    String options = " --with a,b,c --quorum 2 --run r";
    start("c");
    meet("a", "b", options);

    assertThat(sync("c", options)).doesNotContain(WARNING);
  }
}
