package io.agentsync.cli.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.cli.testing.LogTap;
import io.agentsync.cli.testing.PhaseJournal;
import io.agentsync.cli.upgrade.MixedTeam.Signal;
import io.agentsync.cli.upgrade.MixedTeam.While;
import io.agentsync.testing.Eventually;
import io.agentsync.testing.ShortPath;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guests meet the members and the tool of a release without guests, with that release's own jar.
 * See {@link RollingUpgradeTest} for how it is built.
 */
@Tag("needs-time")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class MixedGuestsTest {

  private static final String RELEASE = TestSize.FULL ? "ca52927a" : "6b80acd4";
  private static final MemberBuild CURRENT = MemberBuild.current(LedgerMember.class);
  private static final String[] PHASES = LedgerMember.PHASES.toArray(String[]::new);

  @TempDir(factory = ShortPath.class)
  private Path directory;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger phasesOfGuest = new AtomicInteger();
  private volatile boolean isFinished;
  private Future<?> visit;
  private Path store;
  private MemberBuild old;
  private MixedTeam team;
  private AgentSynchronizer sync;

  @BeforeEach
  void prepare(@TempDir Path scratch) throws Exception {
    old = MemberBuild.released(RELEASE, scratch);
    store = directory.resolve("store");
    team = new MixedTeam(store.toString(), directory);
    sync = AgentSynchronizer.open(store);
  }

  @AfterEach
  void stop() throws InterruptedException {
    team.close();
    threads.shutdownNow();
    threads.awaitTermination(1, TimeUnit.MINUTES);
    sync.close();
  }

  @Test
  void sp27_anOldMemberKeepsAnApplicantOutUntilItIsUpgraded() throws Exception {
    startTeam(old);
    List<String> log = new CopyOnWriteArrayList<>();
    try (LogTap unused = new LogTap(log::add)) {
      startGuest();
      Eventually.until(
          () -> log.stream().anyMatch(it -> it.contains("scorer has not acknowledged it")));
    }
    team.awaitRounds(2);
    assertThat(phasesOfGuest).hasValue(0);

    restart("scorer", CURRENT);

    awaitRoundsWithGuest();
  }

  /** The guest does not call leave, because an old member would expect it in the next phase. */
  @Test
  void sp27_anOldMemberThatReturnsToATeamWithGuestsMakesNoNamedMemberFail() throws Exception {
    startTeam(CURRENT);
    startGuest();
    awaitRoundsWithGuest();

    restart("scorer", old);

    team.awaitRounds(3);
    isFinished = true;
    Eventually.until(visit::isDone);
    team.awaitRounds(3);
  }

  @Test
  void sp27_anOldToolAcceptsAStoreWithGuests() throws Exception {
    startTeam(CURRENT);
    startGuest();
    awaitRoundsWithGuest();
    try (Agent leaver = sync.agent("leaver").join()) {
      Phases phases = leaver.joinPhasesAsGuest(PHASES);
      phases.leave();
      phases.advance();
    }

    for (String check : List.of("stats --check", "doctor", "cleanup --older-than=0s")) {
      List<String> command = new ArrayList<>(old.tool());
      command.addAll(List.of(check.split(" ", -1)));
      command.addAll(List.of("--store", store.toString()));
      Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
      assertThat(tool.waitFor()).as(output).isZero();
      assertThat(output).doesNotContain("damaged");
    }
    awaitRoundsWithGuest();
  }

  @Test
  void sp27_aTeamContinuesIfAMemberRestartsAfterAnOldCleanup() throws Exception {
    startTeam(CURRENT);
    startGuest();
    awaitRoundsWithGuest();
    team.stop("scorer", Signal.KILL, While.WORKING);
    assertThat(team.cleanUp(old)).contains("collect", "publish");

    team.start("scorer", CURRENT);
    team.release();

    awaitRoundsWithGuest();
  }

  /** The tombstones no longer say who is a guest, so only the open wait does. */
  @Test
  void sp27_aGuestThatRestartsAfterAnOldCleanupJoinsTheMembersThatAreWaitingForIt()
      throws Exception {
    try (Agent ann = sync.agent("ann").with("ann").join();
        Agent guest = sync.agent("guest").join()) {
      Phases named = ann.joinPhases(PHASES);
      Future<Phases> earlier = threads.submit(() -> guest.joinPhasesAsGuest(PHASES));
      Eventually.until(() -> named.advance().success() && named.members().contains("guest"));
      earlier.get();
      assertThat(team.cleanUp(old)).contains("publish");
      var unused = threads.submit(() -> named.advance());
      Eventually.until(() -> new PhaseJournal(store, "collect").arrived().contains("ann"));

      Phases again =
          threads.submit(() -> guest.joinPhasesAsGuest(PHASES)).get(20, TimeUnit.SECONDS);

      assertThat(again.members()).containsExactly("ann", "guest");
      assertThat(again.advance().arrived()).containsExactly("ann", "guest");
    }
  }

  private void startTeam(MemberBuild scorer) throws Exception {
    for (String member : LedgerMember.TEAM) {
      team.start(member, member.equals("scorer") ? scorer : CURRENT);
    }
    team.awaitRounds(1);
  }

  private void restart(String member, MemberBuild as) throws Exception {
    team.stop(member, Signal.KILL, While.WORKING);
    team.start(member, as);
    team.release();
  }

  /** Runs a guest until the test lets it finish, without leaving. */
  private void startGuest() {
    visit =
        threads.submit(
            () -> {
              try (Agent guest = sync.agent("guest").join()) {
                Phases phases = guest.joinPhasesAsGuest(PHASES);
                while (!isFinished) {
                  phases.advance();
                  phasesOfGuest.incrementAndGet();
                }
                return true;
              }
            });
  }

  private void awaitRoundsWithGuest() throws Exception {
    int goal = phasesOfGuest.get() + 2 * PHASES.length;
    Eventually.until(
        () -> {
          if (visit.isDone()) {
            throw new AssertionError("The guest has ended: " + visit.get());
          }
          team.awaitRounds(1);
          return phasesOfGuest.get() >= goal;
        });
  }
}
