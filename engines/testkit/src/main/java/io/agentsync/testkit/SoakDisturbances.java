package io.agentsync.testkit;

import static io.agentsync.testkit.SoakMemberMain.BEFORE_MEETING;
import static io.agentsync.testkit.SoakMemberMain.MEETING;
import static io.agentsync.testkit.SoakMemberMain.PHASE_OF_MEETING;
import static io.agentsync.testkit.SoakTeam.LONG_TIMEOUT;
import static io.agentsync.testkit.SoakTeam.MEMBERS;
import static io.agentsync.testkit.SoakTeam.PAIR;
import static io.agentsync.testkit.SoakTeam.TIMEOUT;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.session.StoreErrors;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.UnknownSyncPointException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** What the soak test does to its team. Its only change to the store is a deregistration. */
final class SoakDisturbances implements AutoCloseable {

  /** On a server, a member trusts its last check of its name for a second. */
  private static final Duration SHORTEST_FREEZE = Duration.ofMillis(1100);

  private static final int TWO_ROUNDS = 2 * SoakLedger.PHASES.size();

  private interface Disturbance {
    void apply() throws Exception;
  }

  private final SoakContract engine;
  private final SoakTeam team;
  private final Random random;
  private final AgentSynchronizer operator;

  SoakDisturbances(SoakContract engine, SoakTeam team, long seed) {
    this.engine = engine;
    this.team = team;
    this.random = new Random(seed);
    this.operator = AgentSynchronizer.open(engine.location());
  }

  /**
   * Starts the team, shrinks it and grows it again, both after SIGKILL and after SIGTERM. No
   * timeout can help with that, and the team gets its short timeout only in the last restart.
   */
  void startAndResize() throws Exception {
    team.startAll(MEMBERS, LONG_TIMEOUT);
    team.awaitProgress(TWO_ROUNDS);
    resize("KILL", smallerTeam(), LONG_TIMEOUT);
    resize("KILL", MEMBERS, LONG_TIMEOUT);
    resize("TERM", smallerTeam(), LONG_TIMEOUT);
    // After SIGTERM, all arrivals are withdrawn, so there is no wait that a timeout could end.
    resize("TERM", MEMBERS, TIMEOUT);
  }

  private List<String> smallerTeam() {
    List<String> members = new ArrayList<>(MEMBERS);
    members.removeAll(shuffled(without(MEMBERS, PAIR)).subList(0, 1 + random.nextInt(2)));
    return members;
  }

  /** Ends the team while all others are waiting for one member, and starts another team. */
  private void resize(String signal, List<String> members, Duration timeout) throws Exception {
    String late = anyOf(team.members());
    String phase = anyOf(SoakLedger.PHASES);
    List<String> waiting = without(team.members(), List.of(late));
    team.pause(late, phase);
    awaitArrivals(phase, waiting, late);
    // The others would end their wait if they noticed that the late member has died.
    team.endAll(waiting, signal);
    team.endAll(List.of(late), signal);
    if (signal.equals("KILL")) {
      awaitArrivals(phase, waiting, late);
    }
    team.changeTo(members, timeout);
    team.awaitProgress(TWO_ROUNDS);
  }

  /** Applies each of the other disturbances once, in a random order. */
  void disturb() throws Exception {
    List<String> members = shuffled(MEMBERS);
    int timeout = (int) TIMEOUT.toMillis();
    List<Disturbance> all =
        List.of(
            () -> killAndRestart(members.subList(0, 1)),
            () -> killAndRestart(members.subList(1, 3)),
            () -> team.suspend(members.get(3), timeout / 2 + random.nextInt(3 * timeout)),
            () -> deploy(members),
            () -> stopServer(Duration.ofMillis(2L * timeout + random.nextInt(2 * timeout))),
            this::killAroundTheMeeting,
            this::freezeWhileWorking,
            this::freezeWhileWaiting,
            this::freezeAnywhere);
    for (Disturbance disturbance : shuffled(all)) {
      Thread.sleep(random.nextInt(200));
      disturbance.apply();
      team.awaitProgress(TWO_ROUNDS);
    }
  }

  /** Kills all members, one after the other, wherever they are. */
  void killAll() throws Exception {
    kill(MEMBERS);
  }

  private void killAndRestart(List<String> members) throws Exception {
    kill(members);
    for (String member : members) {
      team.start(member);
    }
  }

  private void kill(List<String> members) throws Exception {
    for (String member : members) {
      team.kill(member);
      Thread.sleep(random.nextInt(50));
    }
    Thread.sleep(random.nextInt(700));
  }

  private void deploy(List<String> members) throws Exception {
    for (String member : members) {
      team.replace(member, random.nextBoolean());
      team.awaitProgress(0);
    }
  }

  private void stopServer(Duration outage) throws Exception {
    team.note("stops the server, if there is one");
    engine.stopServerFor(outage);
  }

  /**
   * Kills one of the pair while it is waiting at the meeting, and then the other one after the
   * meeting. That member repeats the team's phase, in which nobody will meet it again.
   */
  private void killAroundTheMeeting() throws Exception {
    List<String> pair = shuffled(PAIR.stream().sorted().toList());
    String early = pair.get(0);
    String late = pair.get(1);
    team.pause(late, BEFORE_MEETING);
    awaitArrivals(MEETING, List.of(early), late);
    team.kill(early);
    team.start(early);
    team.awaitRegistration(early);
    team.resumeUntil(late, PHASE_OF_MEETING);
    team.kill(late);
    team.start(late);
  }

  /** The old process thaws while its successor is working, so an arrival would release the team. */
  private void freezeWhileWorking() throws Exception {
    String member = anyOf(MEMBERS);
    String place =
        PAIR.contains(member) && random.nextBoolean() ? BEFORE_MEETING : anyOf(SoakLedger.PHASES);
    team.pause(member, place);
    Process old = team.freeze(member);
    team.resume(member);
    replaceFrozen(member);
    team.pause(member, place);
    team.thaw(member, old);
    team.resume(member);
  }

  /** The old process thaws to find that its wait has ended, and must not begin the next phase. */
  private void freezeWhileWaiting() throws Exception {
    List<String> members = shuffled(MEMBERS);
    String member = members.get(0);
    String late = members.get(1);
    String phase = anyOf(SoakLedger.PHASES);
    team.pause(late, phase);
    awaitArrivals(phase, List.of(member), late);
    Process old = team.freeze(member);
    team.resume(late);
    replaceFrozen(member);
    team.thaw(member, old);
  }

  private void freezeAnywhere() throws Exception {
    String member = anyOf(MEMBERS);
    Process old = team.freeze(member);
    replaceFrozen(member);
    Thread.sleep(random.nextInt(200));
    team.thaw(member, old);
  }

  private void replaceFrozen(String member) throws Exception {
    long earliestThaw = System.nanoTime() + SHORTEST_FREEZE.toNanos();
    team.note("deregisters " + member);
    awaitInStore(
        member + " is deregistered",
        () -> {
          operator.registry().deregisterAgent(member);
          return true;
        });
    team.start(member);
    team.awaitRegistration(member);
    team.await("the freeze is over", () -> System.nanoTime() - earliestThaw > 0);
  }

  private void awaitArrivals(String phase, List<String> waiting, String late) throws Exception {
    awaitInStore(
        "%s has an open wait of %s for %s".formatted(phase, waiting, late),
        () -> {
          try {
            SyncStatus status = operator.getSyncStatus(phase);
            return status.open()
                && status.arrived().containsAll(waiting)
                && status.missing().contains(late);
          } catch (UnknownSyncPointException e) {
            // A cleanup has removed the previous round, and nobody has arrived since.
            return false;
          }
        });
  }

  /** The operator may still be reconnecting after an outage. */
  private void awaitInStore(String what, BooleanSupplier condition) throws Exception {
    team.await(
        what,
        () -> {
          try {
            return condition.getAsBoolean();
          } catch (StoreException e) {
            if (!StoreErrors.mayPass(e)) {
              throw e;
            }
            return false;
          }
        });
  }

  private String anyOf(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }

  private static List<String> without(List<String> names, Collection<String> omitted) {
    return names.stream().filter(name -> !omitted.contains(name)).toList();
  }

  @Override
  public void close() {
    operator.close();
  }
}
