package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.LocalEnsemble;
import io.agentsync.cli.testing.LocalPostgres;
import io.agentsync.cli.testing.ShortPath;
import io.agentsync.cli.upgrade.MixedTeam.Signal;
import io.agentsync.cli.upgrade.MixedTeam.While;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A team stays in step while its members are upgraded one at a time from a released commit, whose
 * own jar the old members run.
 */
@Tag("ci")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class RollingUpgradeTest {

  private static final String RELEASE = "1b16d44b";
  private static final MemberBuild CURRENT = MemberBuild.current(LedgerMember.class);

  private static MemberBuild old;

  private record Restart(String member, Signal signal, While doing, MemberBuild as) {}

  @TempDir(factory = ShortPath.class)
  private Path directory;

  @BeforeAll
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  static void buildTheRelease(@TempDir Path scratch) throws Exception {
    old = MemberBuild.released(RELEASE, scratch);
  }

  @Test
  void sp23_aTeamStaysInStepInADirectory() throws Exception {
    assertStaysInStep(directory.resolve("store").toString(), CURRENT);
  }

  @Test
  @Tag("slow")
  void sp23_aTeamStaysInStepOnPostgres() throws Exception {
    LocalPostgres.run(location -> assertStaysInStep(location + "?session-timeout=6s", CURRENT));
  }

  @Test
  @Tag("slow")
  void sp23_aTeamStaysInStepOnZooKeeper() throws Exception {
    assertStaysInStep(LocalEnsemble.freshLocation(Duration.ofSeconds(6)), CURRENT);
  }

  /** Stops an old member in each of the four ways, and rolls one member back. */
  private static List<Restart> restarts(MemberBuild upgraded) {
    return List.of(
        new Restart("crawler", Signal.TERM, While.WAITING, upgraded),
        new Restart("scorer", Signal.KILL, While.WAITING, upgraded),
        new Restart("crawler", Signal.KILL, While.WAITING, old),
        new Restart("publisher", Signal.KILL, While.WORKING, upgraded),
        new Restart("crawler", Signal.TERM, While.WORKING, upgraded));
  }

  private void assertStaysInStep(String store, MemberBuild upgraded) throws Exception {
    try (MixedTeam team = new MixedTeam(store, directory)) {
      for (String member : LedgerMember.TEAM) {
        team.start(member, old);
      }
      team.awaitRounds(2);

      boolean oldFirst = true;
      for (Restart restart : restarts(upgraded)) {
        // The versions take turns at cleaning up while a member is down and while the team runs.
        team.stop(restart.member(), restart.signal(), restart.doing());
        assertThat(team.cleanUp(oldFirst ? old : upgraded))
            .as("The cleanup has to remove the completed phases, or it would prove nothing")
            .contains("collect", "publish");
        team.start(restart.member(), restart.as());
        team.release();
        team.awaitRounds(2);
        var unused = team.cleanUp(oldFirst ? upgraded : old);
        team.awaitRounds(2);
        oldFirst = !oldFirst;
      }

      assertThat(team.ledger().violations()).isEmpty();
    }
  }
}
