package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Container;
import io.agentsync.cli.upgrade.MixedTeam.Signal;
import io.agentsync.cli.upgrade.MixedTeam.While;
import io.agentsync.testing.ShortPath;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A team whose members each have a container, and share only the store's volume. */
@Tag("needs-time")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ContainerTeamTest {

  private record Restart(String member, Signal signal, While doing) {}

  @Test
  void sp23_javaAndCommandMembersStayInStepThroughRestarts(
      @TempDir(factory = ShortPath.class) Path directory) throws Exception {
    assumeTrue(Container.WORKS, "needs namespaces");
    try (MixedTeam team = new MixedTeam(directory.resolve("store").toString(), directory)) {
      for (String member : LedgerMember.TEAM) {
        team.start(member, buildOf(member));
      }
      team.awaitRounds(1);

      for (Restart restart : restarts()) {
        team.stop(restart.member(), restart.signal(), restart.doing());
        team.start(restart.member(), buildOf(restart.member()));
        team.release();
        team.awaitRounds(2);
      }

      assertThat(team.ledger().violations()).isEmpty();
    }
  }

  private static MemberBuild buildOf(String member) {
    return member.equals("scorer") ? MemberBuild.ofCommand() : MemberBuild.ofJava();
  }

  private static List<Restart> restarts() {
    List<Restart> restarts = new ArrayList<>();
    for (String member : List.of("crawler", "scorer")) {
      List<Restart> all = new ArrayList<>();
      for (Signal signal : Signal.values()) {
        for (While doing : While.values()) {
          all.add(new Restart(member, signal, doing));
        }
      }
      restarts.addAll(TestSize.sample(1, all));
    }
    return restarts;
  }
}
