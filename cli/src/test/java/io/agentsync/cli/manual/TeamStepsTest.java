package io.agentsync.cli.manual;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ReadersShell;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentActivity;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guide's recipe that makes each call of a team a step, and counts the calls in a
 * ledger outside the store. Each call of a script starts three JVMs, so the cases share one team.
 */
@Tag("needs-time")
class TeamStepsTest {

  private static final Page GUIDE = Page.of("docs/teams.md");

  /**
   * Approves in the last round. The first reviews wait for each other, so they must run in
   * parallel.
   */
  private static final String MODEL =
      """
      #!/bin/sh
      round=1; if grep -q approved; then round=2; fi
      call=${1%% *}-$round
      echo $call >>ledger; touch $call.called
      if [ $call = writer-$round ]; then echo "Draft $round"; exit; fi
      until [ -e facts-1.called ] && [ -e style-1.called ]; do sleep 0.1; [ -e model ] || exit; done
      [ ! -e $call.fails ] || exit 7
      if [ -e $call.malformed ]; then echo '{}'; exit; fi
      sh hold.sh $call.hangs || exit
      approved=false; [ $round != $ROUNDS ] || approved=true
      echo '{"approved":'$approved',"comment":"'$(cat $call.comment 2>/dev/null)'"}'
      """;

  /** Hangs while a file exists. It then fails, so that an orphan cannot answer late. */
  private static final String HOLD =
      """
      [ -e $1 ] || exit 0
      touch held
      while [ -e $1 ]; do sleep 0.1; done
      exit 1
      """;

  private static final String FUNCTIONS =
      """
      export AGENT_SYNC_STORE=$PWD/store
      start() { for name; do name=$name job=$job sh member.sh >>log 2>&1 & eval "$name=$!"; done; }
      await_hang() { until rm held 2>/dev/null; do kill -0 $facts || return; sleep 0.1; done; }\
      """;

  private static final String JAVA_STAND_INS =
      """
      private final AgentSynchronizer sync;

      private <T> T turn(Phases phases, Class<T> type) throws InterruptedException {
        T answer = ask(phases, System.getProperty("prompt"), type);
        sh("sh hold.sh $0.stored", getName() + "-" + phases.round(), "");
        return answer;
      }

      private Duration limit(Phases phases) {
        boolean brief = new java.io.File(getName() + "-" + phases.round() + ".brief").exists();
        return Duration.ofSeconds(brief ? 2 : 300);
      }

      private <T> T callModel(List<Object> input, Class<T> type) throws InterruptedException {
        String text = sh("echo $1 | ./model $0", input.get(0), input);
        String comment = text.contains("comment") ? text : null;
        return type.cast(type == String.class ? text : new Verdict(text.contains("true"), comment));
      }

      private String sh(String script, Object first, Object second) throws InterruptedException {
        try {
          Process process = new ProcessBuilder("sh", "-fc", script, "" + first, "" + second).start();
          if (process.waitFor() != 0) {
            throw new IllegalStateException("The model is down.");
          }
          return new String(process.getInputStream().readAllBytes());
        } catch (java.io.IOException e) {
          throw new java.io.UncheckedIOException(e);
        }
      }
      """;

  /**
   * What ends the member {@code facts} in the last round.
   *
   * @param files the extensions of the files that cause it
   * @param signal what it is sent once it hangs; empty if it ends by itself
   */
  private record Fault(String files, String signal, int exitCode) {}

  private static final Fault TIMEOUT = new Fault("{hangs,brief}", "", 1);

  private static final List<Fault> DURING_THE_CALL =
      List.of(
          new Fault("fails", "", 1),
          new Fault("malformed", "", 1),
          TIMEOUT,
          new Fault("hangs", "TERM", 143),
          new Fault("hangs", "KILL", 137));

  private static final List<Fault> AFTER_THE_CALL =
      List.of(new Fault("stored", "TERM", 143), new Fault("stored", "KILL", 137));

  /** What is changed before the team starts under a new job ID, and the calls that this costs. */
  private record Change(String command, List<String> calls) {}

  private static final List<Change> CHANGES =
      List.of(
          new Change(":", List.of()),
          new Change(
              "echo other >facts-1.comment; " + line("sync-diag redo"),
              List.of("facts-1", "writer-2", "facts-2", "style-2")),
          new Change("echo style edited >style.prompt", List.of("style-1", "style-2")));

  @TempDir Path directory;
  private ReadersShell shell;
  private int jobs;
  private int rounds = 2;

  @AfterEach
  void closeShell() {
    if (shell != null) {
      shell.close();
    }
  }

  @Test
  void scriptsRepeatNoStoredCall() throws IOException {
    rounds = TestSize.of(1, 2);
    beginJob();
    String call = "$AGENT_SYNC_AGENT-$AGENT_SYNC_ROUND";
    String limit = "$([ -e %s.brief ] && echo 2s || echo 5m)".formatted(call);
    shell.save(
        "turn.sh",
        "set -e\n%s[ $AGENT_SYNC_PHASE = draft ] || sh hold.sh %s.stored\n"
            .formatted(GUIDE.program("turn.sh").replace("5m", limit), call));
    shell.save("ask.sh", GUIDE.program("ask.sh"));
    shell.save("finished.sh", Page.of("docs/python-node.md").program("finished.sh"));
    shell.save("member.sh", "exec " + line("sync-diag phases draft,review"));

    runThrough(TestSize.sample(0, DURING_THE_CALL));
    startOverAfter(TestSize.sample(0, CHANGES));
  }

  @Test
  void javaRepeatsNoStoredCall() throws IOException {
    beginJob();
    String ask =
        TeamProgramTest.excerpt("calls.step").replace("Duration.ofMinutes(5)", "limit(phases)");
    shell.save(
        "ReviewLoop.java",
        GUIDE
            .program("ReviewLoop.java")
            .replace("this.document =", "this.sync = job.synchronizer(); this.document =")
            .replace("write(draft, verdicts(phases))", "turn(phases, String.class)")
            .replace("review(draft.get())", "turn(phases, Verdict.class)")
            .replace("private Verdict review", ask + JAVA_STAND_INS + "private Verdict review"));
    String source = directory.resolve("ReviewLoop.java").toString();
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source))
        .isZero();
    shell.save(
        "member.sh",
        """
        exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC $SYNC_DIAG_JAVA_OPTS \
        -cp "$HOME/cli/target/sync-diag.jar:." -Dprompt="$(cat $name.prompt)" ReviewLoop $name $job
        """);

    runThrough(TestSize.sample(1, DURING_THE_CALL));
    startOverAfter(TestSize.sample(1, CHANGES));
  }

  private void runThrough(List<Fault> duringTheCall) throws IOException {
    shell.save("model", MODEL);
    shell.save("hold.sh", HOLD);
    shell.run("chmod +x model; for n in writer facts style; do echo $n >$n.prompt; done");
    shell.run("touch ledger; start writer style");
    for (Fault fault : duringTheCall) {
      // On a busy machine, the time may be up before the call has begun.
      assertThat(callsDuring(fault)).as("%s", fault).isBetween(fault.equals(TIMEOUT) ? 0L : 1L, 1L);
    }
    long lost = disturbedCalls();
    for (Fault fault : TestSize.sample(1, AFTER_THE_CALL)) {
      callsDuring(fault);
    }
    finishWith("facts");

    assertThat(disturbedCalls()).isEqualTo(lost + 1);
    assertThat(ledger())
        .filteredOn(call -> !call.equals("facts-" + rounds))
        .doesNotHaveDuplicates()
        .hasSize(3 * rounds - 1);
    assertThat(shell.run(line("sync-diag wait"))).isEqualTo("Draft " + rounds + "\n");
  }

  private long callsDuring(Fault fault) throws IOException {
    long before = disturbedCalls();
    shell.run("rm -f held; touch facts-$ROUNDS.%s; start facts".formatted(fault.files()));
    if (!fault.signal().isEmpty()) {
      shell.run("await_hang");
      assertThatTheCallIsAnnounced();
      shell.run("kill -%s $facts".formatted(fault.signal()));
    }
    assertThat(shell.run("wait $facts 2>/dev/null; echo $?; rm facts-$ROUNDS." + fault.files()))
        .as("%s%n%s", fault, shell.run("cat log"))
        .isEqualTo(fault.exitCode() + "\n");
    return disturbedCalls() - before;
  }

  /** Otherwise, the health check would measure the call against the replays before it. */
  private void assertThatTheCallIsAnnounced() {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory.resolve("store"));
        SyncJob job = sync.job("tides-" + jobs)) {
      AgentActivity facts = job.synchronizer().registry().activity("facts").orElseThrow();
      assertThat(facts.step().orElseThrow().expected()).isPresent();
    }
  }

  private void startOverAfter(List<Change> changes) throws IOException {
    for (Change change : changes) {
      assertThat(tool().run("cleanup", "--older-than=0s", "--stale-agents").code()).isZero();
      beginJob();
      shell.run(": >ledger; " + change.command());
      finishWith("writer facts style");

      assertThat(ledger()).as(change.command()).containsExactlyInAnyOrderElementsOf(change.calls());
    }
  }

  /** Each job gets a new shell, because a shell has a time limit. */
  private void beginJob() throws IOException {
    assumeInstalled("jq");
    closeShell();
    jobs++;
    shell = new ReadersShell(Files.createDirectory(directory.resolve("shell-" + jobs)));
    shell.run(
        "cd '%s'; job=tides-%d; export ROUNDS=%d; %s"
            .formatted(directory, jobs, rounds, FUNCTIONS));
  }

  private void finishWith(String members) throws IOException {
    assertThat(
            shell.run(
                "start %s; wait $facts && wait $style && wait $writer; echo $?".formatted(members)))
        .as("%s", shell.run("cat log"))
        .isEqualTo("0\n");
    Tool.Ran check = tool().run("stats", "--check");
    assertThat(check.code()).as("%s", check).isZero();
  }

  private Tool tool() {
    return Tool.on(directory.resolve("store"));
  }

  private long disturbedCalls() throws IOException {
    return ledger().stream().filter(call -> call.equals("facts-" + rounds)).count();
  }

  private List<String> ledger() throws IOException {
    return Files.readAllLines(directory.resolve("ledger"));
  }

  private static String line(String start) {
    return GUIDE.blocks("").stream()
        .flatMap(block -> block.lines().stream())
        .filter(line -> line.startsWith(start))
        .findFirst()
        .orElseThrow();
  }
}
