package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows what the guide to long-lived teams advises for restarting one script alone. */
@Tag("needs-time")
class TeamScriptTest {

  private static final String MEMBER =
      """
      set -e
      name=$1 crash=$2 round=1 phase=collect

      meet() {
        sync-diag sync $phase --agent $name --with ann,bob --round $round --timeout 2m >/dev/null
        if [ $phase = collect ]; then phase=publish; else phase=collect round=$((round + 1)); fi
      }

      if [ -f $name.position ]; then
        read -r round phase <$name.position
        meet
      fi
      while [ $round -le 2 ]; do
        [ "$crash" != "before the work of $phase $round" ] || exit 9
        echo $phase $round >>$name.work
        echo $round $phase >$name.position
        [ "$crash" != "before the wait for $phase $round" ] || exit 9
        meet
      done
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"before the work of collect 2", "before the wait for collect 2"})
  void aScriptThatKeepsItsPositionRejoinsItsTeam(String crash) throws IOException {
    try (ReadersShell shell = new ReadersShell(directory)) {
      shell.save("member.sh", MEMBER);
      shell.run("export AGENT_SYNC_STORE=$PWD/store AGENT_SYNC_RUN=team");
      shell.run("sh member.sh ann >ann.log 2>&1 &");
      assertThat(shell.run("sh member.sh bob '%s'; echo exit $?".formatted(crash)))
          .endsWith("exit 9\n");

      assertThat(shell.run("sh member.sh bob && wait $!; echo exit $?")).endsWith("exit 0\n");

      String eachOnce = "collect 1\npublish 1\ncollect 2\npublish 2\n";
      assertThat(shell.run("cat ann.work bob.work")).isEqualTo(eachOnce + eachOnce);
    }
  }
}
