package io.agentsync.cli.manual;

import static io.agentsync.cli.manual.TeamProgramTest.example;
import static io.agentsync.cli.manual.TeamProgramTest.excerpt;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pastes the excerpts of the guide to long-lived teams into {@code TeamMember}, and runs it. */
@Tag("needs-time")
class TeamExcerptsTest {

  private static final String CRASH_AFTER_THE_MEETING =
      """
      if (Boolean.getBoolean("crash") && phases.toString().equals("process in round 2")) {
        Runtime.getRuntime().halt(9);
      }
      """;

  @TempDir Path directory;
  private ReadersShell shell;

  @BeforeEach
  void begin() throws IOException {
    shell = new ReadersShell(directory);
    shell.run("export AGENT_SYNC_STORE=$PWD/store CLASSPATH=cli/target/sync-diag.jar:.");
    shell.run("member() { java -XX:TieredStopAtLevel=1 \"$@\" 10m; }");
  }

  @AfterEach
  void end() {
    shell.close();
  }

  @Test
  void aSubsetSurvivesACrashAfterItsMeeting() throws Exception {
    String advance = "phases.advance();";
    compile(
        "TeamMember",
        example("TeamMember")
            .replace(advance, excerpt("pair") + CRASH_AFTER_THE_MEETING + advance));
    shell.run("team=crawler,scorer,publisher");
    shell.run("for n in crawler publisher; do member TeamMember $n $team >$n.log & done");
    assertThat(shell.run("member -Dcrash=true TeamMember scorer $team; echo exit $?"))
        .endsWith("exit 9\n");

    shell.run("member TeamMember scorer $team >scorer.log &");

    awaitLine("scorer.log", "scorer begins publish in round 3");
    assertThat(shell.run("head -n 1 scorer.log")).isEqualTo("scorer begins process in round 2\n");
  }

  @Test
  void aSecondTeamNeedsItsOwnPhases() throws Exception {
    compile("TeamMember", example("TeamMember"));
    compile(
        "NewsMember",
        example("TeamMember")
            .replace("TeamMember", "NewsMember")
            .replaceFirst("Phases phases = .*", excerpt("news-")));
    shell.run("for n in ann bob; do member TeamMember $n ann,bob >$n.log & done");
    awaitLine("ann.log", "ann begins collect in round 2");

    assertThat(shell.run("member TeamMember cid cid,dan")).contains("cannot join the phases");

    shell.run("for n in cid dan; do member NewsMember $n cid,dan >$n.log & done");
    awaitLine("cid.log", "cid begins news-collect in round 2");
    assertThat(shell.run("head -n 1 cid.log")).isEqualTo("cid begins news-collect in round 1\n");
  }

  private void compile(String name, String source) throws IOException {
    shell.save(name + ".java", source);
    assertThat(shell.run("javac -proc:none " + name + ".java")).isEmpty();
  }

  private void awaitLine(String file, String line) throws IOException, InterruptedException {
    new TranscriptStep("cat %s | grep -x '%s'".formatted(file, line), line).checkIn(shell);
  }
}
