package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Container;
import io.agentsync.cli.testing.LocalEnsemble;
import io.agentsync.cli.testing.LocalPostgres;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.upgrade.MixedTeam.Signal;
import io.agentsync.cli.upgrade.MixedTeam.While;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.ShortPath;
import io.agentsync.testing.TestSize;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A team stays in step while its members are upgraded one at a time from a released commit, whose
 * own jar the old members run.
 *
 * <p>The test builds that commit from the Git history, and keeps the jars in {@code
 * target/released/COMMIT}. Without them, it is skipped in a shallow clone, or if git, tar or mvn is
 * missing. Each build adds to the time of CI, so the small size runs teams only with commits that
 * {@code NamesakesTest} or {@code UpgradeStepsTest} builds too.
 */
@Tag("needs-time")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RollingUpgradeTest {

  /** Other tests need this commit's jars too, so it costs no further build. */
  private static final String RELEASE = "6b80acd4";

  /** Only the full size has the time to run teams with it. */
  private static final String LATEST = "ca52927a";

  /** It does not know the cause that is stored with a wait that was given up. */
  private static final String WITHOUT_GIVEN_UP_CAUSES = "8611843e";

  /** Its arrivals and tombstones do not describe the team, and its cleanup saves no results. */
  private static final String WITHOUT_PAYLOADS = "1b16d44b";

  private static final MemberBuild CURRENT = MemberBuild.current(LedgerMember.class);

  private record Restart(String member, Signal signal, While doing, MemberBuild as) {}

  @TempDir(factory = ShortPath.class)
  private Path directory;

  @TempDir private Path scratch;

  @ParameterizedTest
  @MethodSource("releases")
  void sp23_aTeamStaysInStepInADirectory(String release) throws Exception {
    MemberBuild old = MemberBuild.released(release, scratch);
    assertStaysInStep(directory.resolve("store").toString(), old, restarts(old));
  }

  @ParameterizedTest
  @MethodSource("releasesOnServers")
  void sp23_aTeamStaysInStepOnPostgres(String release) throws Exception {
    MemberBuild old = MemberBuild.released(release, scratch);
    LocalPostgres.run(
        location ->
            assertStaysInStep(location + "?session-timeout=6s", old, restartsOnServers(old)));
  }

  @ParameterizedTest
  @MethodSource("releasesOnServers")
  void sp23_aTeamStaysInStepOnZooKeeper(String release) throws Exception {
    MemberBuild old = MemberBuild.released(release, scratch);
    assertStaysInStep(
        LocalEnsemble.freshLocation(Duration.ofSeconds(6)), old, restartsOnServers(old));
  }

  @Test
  @NeedsProc
  void sp11_anOldToolOnTheHostSeesTheAgeOfAHeartbeatFromAContainer() throws Exception {
    assumeTrue(Container.WORKS, "needs namespaces");
    MemberBuild old = MemberBuild.released(TestSize.FULL ? LATEST : RELEASE, scratch);
    String store = directory.resolve("store").toString();
    try (MixedTeam team = new MixedTeam(store, directory)) {
      for (String member : LedgerMember.TEAM) {
        team.start(member, member.equals("scorer") ? CURRENT.contained() : old);
      }
      team.awaitRounds(1);

      List<String> command = new ArrayList<>(old.tool());
      command.addAll(List.of("registry", "--store", store, "--json"));
      JsonNode report =
          JsonMapper.shared().readTree(new ProcessBuilder(command).start().getInputStream());

      assertThat(report.path("agents").valueStream().map(it -> it.path("evidence").asString()))
          .hasSameSizeAs(LedgerMember.TEAM)
          .allMatch(it -> it.matches(".*last heartbeat .* ago"));
    }
  }

  @Test
  void sp21_anOldToolSkipsTheCauseOfAWaitThatWasGivenUp_andRaisesNoAlarm() throws Exception {
    MemberBuild old = MemberBuild.released(WITHOUT_GIVEN_UP_CAUSES, scratch);
    Path store = directory.resolve("store");
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString())) {
      Set<String> both = Set.of("ann", "bob");
      Duration timeout = Duration.ofHours(1);
      CompletableFuture<SyncResult> ann = sync.joinOrCreateSyncPoint("p", "ann", both, timeout);
      var unused = sync.joinOrCreateSyncPoint("q", "bob", both, timeout);
      SituationMaker.until(
          "ann knows of the deadlock",
          () ->
              catchThrowable(() -> ann.get(0, TimeUnit.SECONDS))
                  .getMessage()
                  .contains("each other"));
    }
    assertThat(store.resolve("syncpoints/p.jsonl")).content().contains("gave-up", "DEADLOCK");
    for (String check : List.of("stats --check", "diagnose", "diagnose p")) {
      List<String> command = new ArrayList<>(old.tool());
      command.addAll(List.of(check.split(" ", -1)));
      command.addAll(List.of("--store", store.toString()));
      Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(tool.waitFor()).as(output).isZero();
      assertThat(output).doesNotContain("damaged");
    }
  }

  static List<String> releases() {
    return TestSize.FULL
        ? List.of(WITHOUT_PAYLOADS, RELEASE, LATEST)
        : List.of(WITHOUT_PAYLOADS, RELEASE);
  }

  static List<String> releasesOnServers() {
    return TestSize.FULL ? releases() : List.of(RELEASE);
  }

  /** The first two include both signals, and a cleanup by each version while a member is down. */
  private static List<Restart> restartsOnServers(MemberBuild old) {
    return TestSize.FULL ? restarts(old) : restarts(old).subList(0, 2);
  }

  /** Stops an old member in each of the four ways, and rolls one member back. */
  private static List<Restart> restarts(MemberBuild old) {
    return List.of(
        new Restart("crawler", Signal.TERM, While.WAITING, CURRENT),
        new Restart("scorer", Signal.KILL, While.WAITING, CURRENT),
        new Restart("crawler", Signal.KILL, While.WAITING, old),
        new Restart("publisher", Signal.KILL, While.WORKING, CURRENT),
        new Restart("crawler", Signal.TERM, While.WORKING, CURRENT));
  }

  private void assertStaysInStep(String store, MemberBuild old, List<Restart> restarts)
      throws Exception {
    try (MixedTeam team = new MixedTeam(store, directory)) {
      for (String member : LedgerMember.TEAM) {
        team.start(member, old);
      }
      team.awaitRounds(2);

      boolean oldFirst = true;
      for (Restart restart : restarts) {
        // The versions take turns at cleaning up while a member is down and while the team runs.
        team.stop(restart.member(), restart.signal(), restart.doing());
        assertThat(team.cleanUp(oldFirst ? old : CURRENT))
            .as("The cleanup has to remove the completed phases, or it would prove nothing")
            .contains("collect", "publish");
        team.start(restart.member(), restart.as());
        team.release();
        team.awaitRounds(2);
        var unused = team.cleanUp(oldFirst ? CURRENT : old);
        team.awaitRounds(2);
        oldFirst = !oldFirst;
      }

      assertThat(team.ledger().violations()).isEmpty();
    }
  }
}
