package io.agentsync.cli.stores;

import static io.agentsync.cli.stores.Meeting.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.stores.MeetingTeam.Call;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Suspends waiting processes and restarts their server, but kills nothing. Every call has to get
 * the payloads of the whole team, and only an arrival whose session has expired may be withdrawn.
 * {@code -Dagentsync.disturbances=N} sets the number of rounds on each engine.
 */
@Tag("needs-time")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class LiveWaitersLedgerTest {

  private static final int ROUNDS =
      Integer.getInteger("agentsync.disturbances", TestSize.of(5, 60));
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(3);

  private enum Disturbance {
    LONG_SUSPENSION,
    RESTART_DURING_SUSPENSION,
    SHORT_SUSPENSION,
    RESTART,
    NONE
  }

  private final MeetingLedger ledger = new MeetingLedger(Duration.ZERO);
  private final Random random = new Random(TestSize.SEED);
  private Optional<RestartableServer> server = Optional.empty();
  private int withdrawals;

  /** Only ZooKeeper expires the session of a process that is suspended or has to reconnect. */
  private boolean sessionsExpire;

  /** Has the ledger with all journals, and the log of each process. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  void sp26_onlyProofWithdraws_inADirectory() throws Exception {
    play(name -> directory.resolve(name).toString());
  }

  @Test
  void sp26_onlyProofWithdraws_onPostgres() throws Exception {
    playOn(new RestartableServer.Postgres(directory.resolve("server")));
  }

  @Test
  void sp26_onlyProofWithdraws_onZooKeeper() throws Exception {
    sessionsExpire = true;
    playOn(new RestartableServer.ZooKeeper(directory.resolve("server")));
  }

  private void playOn(RestartableServer own) throws Exception {
    try (own) {
      server = Optional.of(own);
      String settings = "session-timeout=%ds&connect-timeout=30s";
      play(name -> own.location(name) + settings.formatted(SESSION_TIMEOUT.toSeconds()));
    }
  }

  private void play(Function<String, String> stores) throws Exception {
    MeetingLauncher launcher = new MeetingLauncher(directory, stores.apply("training"));
    try (MeetingTeam team = new MeetingTeam(launcher, stores.apply("team"), ledger)) {
      for (String member : MEMBERS) {
        team.start(member);
      }
      Disturbance[] all = Disturbance.values();
      for (int round = 0; round < ROUNDS && ledger.violations().isEmpty(); round++) {
        playRound(team, round, all[round % all.length]);
      }
    } finally {
      Files.write(directory.resolve("ledger.txt"), ledger.lines());
      System.out.printf(
          "Seed %d in %s: %s, %d withdrawals%n",
          TestSize.SEED, directory, ledger.summary(), withdrawals);
    }

    assertThat(ledger.violations()).as("seed %d, see %s", TestSize.SEED, directory).isEmpty();
  }

  private void playRound(MeetingTeam team, int round, Disturbance disturbance) throws Exception {
    List<String> members = new ArrayList<>(MEMBERS);
    Collections.shuffle(members, random);
    List<String> waiters = members.subList(0, 1 + random.nextInt(2));
    List<String> others = members.subList(waiters.size(), members.size());
    // A process that begins after the arrivals needs a sign of life from them.
    boolean newProcesses = round < 2 || random.nextBoolean();
    List<Meeting> meetings = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      meetings.add(Meeting.random("r" + round + "m" + i, random));
    }
    ledger.note("%s: waiters %s at %s".formatted(disturbance, waiters, meetings));

    join(team, newProcesses ? waiters : members, meetings);
    List<Call> calls = new ArrayList<>(call(team, waiters, meetings));
    team.awaitArrivals(calls);
    MeetingTeam.Member suspended = team.member(waiters.get(0));
    boolean suspends = !Set.of(Disturbance.NONE, Disturbance.RESTART).contains(disturbance);
    if (suspends) {
      suspended.signal("STOP");
    }
    // Arrivals are checked only when they are more than a second old.
    Thread.sleep(1100);
    if (server.isPresent()
        && Set.of(Disturbance.RESTART, Disturbance.RESTART_DURING_SUSPENSION)
            .contains(disturbance)) {
      ledger.note("The server restarts");
      server.get().restart();
    }
    if (disturbance == Disturbance.LONG_SUSPENSION && random.nextBoolean()) {
      Thread.sleep(SESSION_TIMEOUT.toMillis());
    }
    if (newProcesses) {
      for (String member : others) {
        team.member(member).exit();
        team.start(member);
      }
      join(team, others, meetings);
    }
    List<Call> last = call(team, others, meetings);
    calls.addAll(last);
    if (disturbance == Disturbance.LONG_SUSPENSION && !sessionsExpire) {
      // A suspended waiter counts, so the others finish without it.
      last.forEach(it -> it.response().join());
    } else if (suspends) {
      Thread.sleep(disturbance == Disturbance.SHORT_SUSPENSION ? 300 : SESSION_TIMEOUT.toMillis());
    }
    if (suspends) {
      suspended.signal("CONT");
    }

    for (Meeting meeting : meetings) {
      checkOutcomes(calls.stream().filter(it -> it.meeting().equals(meeting)).toList());
      checkWithdrawals(team, meeting);
    }
    meetings.forEach(team::leave);
  }

  private static void join(MeetingTeam team, List<String> members, List<Meeting> meetings) {
    meetings.forEach(meeting -> members.forEach(it -> team.member(it).join(meeting)));
  }

  private static List<Call> call(MeetingTeam team, List<String> members, List<Meeting> meetings) {
    return meetings.stream()
        .flatMap(meeting -> members.stream().map(it -> team.member(it).call(meeting)))
        .toList();
  }

  private void checkOutcomes(List<Call> calls) {
    List<String> payloads = calls.stream().map(Call::id).toList();
    for (Call call : calls) {
      if (!call.outcome().equals("COMPLETED") || !call.payloads().containsAll(payloads)) {
        ledger.violation(
            "%s got %s at %s".formatted(call.id(), call.response().join(), call.meeting()));
      }
    }
  }

  /** The waiters are still running, so a session that is dead has expired. */
  private void checkWithdrawals(MeetingTeam team, Meeting meeting) {
    Map<String, String> sessions = new HashMap<>();
    for (String line : team.records(meeting)) {
      JsonNode record = JsonMapper.shared().readTree(line);
      String kind = record.required("kind").asString();
      if (kind.equals("arrive")) {
        sessions.put(record.required("op").asString(), record.required("session").asString());
      } else if (kind.equals("withdraw")) {
        withdrawals++;
        String session = sessions.get(record.required("claim").asString());
        if (!sessionsExpire || team.lifeOf(session) == Life.ALIVE) {
          ledger.violation("%s has a withdrawal without an expiry: %s".formatted(meeting, line));
        }
      }
    }
  }
}
