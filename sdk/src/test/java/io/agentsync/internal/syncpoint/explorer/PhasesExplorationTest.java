package io.agentsync.internal.syncpoint.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.NamedRound;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.PhasePosition;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores every order of the steps of two agents that pass two phases, with kills and timeouts at
 * any point (SP-23). Unlike a {@link World}, this model has several sync points, and no cleanup.
 */
@Tag("needs-time")
class PhasesExplorationTest {

  private static final List<String> TEAM = List.of("a", "b");
  private static final int PHASES = 2;
  private static final Moment NOW = Actor.moment(0);

  /** The agents stop here, in the second round. */
  private static final PhasePosition LAST = new PhasePosition(2, 1);

  private sealed interface Doing {}

  /** Reads the phases one by one, and remembers the previous reading. */
  private record Counting(List<PhaseCount> read, List<Long> earlier) implements Doing {}

  private record Working(PhasePosition at) implements Doing {}

  /** Takes the steps of a call. Others may append between its decision and its own append. */
  private record Calling(
      PhasePosition at, Operation<SyncResult> call, @Nullable SyncRecord toAppend)
      implements Doing {}

  private static final Doing STARTING = new Counting(List.of(), List.of());

  /**
   * One state of the team.
   *
   * @param finished the ledger, with each agent and each position whose work it has finished
   */
  private record Team(
      List<List<SyncRecord>> journals,
      List<Doing> agents,
      Set<List<Object>> finished,
      int kills,
      int timeouts) {

    SyncPoint point(int phase) {
      SyncPoint point = SyncPoint.startingAt(Head.FIRST);
      journals.get(phase).forEach(point::accept);
      return point;
    }

    Team with(int agent, Doing doing) {
      return new Team(journals, replaced(agents, agent, doing), finished, kills, timeouts);
    }

    Team appending(int phase, SyncRecord record) {
      List<SyncRecord> longer = plus(journals.get(phase), record);
      return new Team(replaced(journals, phase, longer), agents, finished, kills, timeouts);
    }
  }

  private final Set<String> violations = new HashSet<>();
  private boolean waitsAfterEarlierArrival = true;

  @Test
  void sp23_noAgentWorksEarlyOrLate_andTheTeamAlwaysGetsThrough() {
    explore(Frontier.sized(15_000), 2, 0);
    explore(Frontier.sized(15_000), 1, 1);

    assertThat(violations).isEmpty();
  }

  @Test
  void sp23_anAgentThatIgnoredItsEarlierArrivalWouldWorkOnACompletedPhase() {
    waitsAfterEarlierArrival = false;

    explore(Frontier.complete(), 1, 0);

    assertThat(violations).containsExactly("works on a completed phase");
  }

  private void explore(Frontier<Team> open, int kills, int timeouts) {
    Team start =
        new Team(
            List.of(List.of(), List.of()), List.of(STARTING, STARTING), Set.of(), kills, timeouts);
    Set<Team> seen = new HashSet<>(Set.of(start));
    open.add(start);
    while (open.hasNext()) {
      Team team = open.next();
      List<Team> next = new ArrayList<>();
      for (int agent = 0; agent < TEAM.size(); agent++) {
        check(team, team.agents().get(agent));
        step(team, agent).ifPresent(next::add);
      }
      if (next.isEmpty() && !team.agents().stream().allMatch(new Working(LAST)::equals)) {
        violations.add("is stuck");
      }
      next.addAll(disturbances(team));
      next.stream().filter(seen::add).forEach(open::add);
    }
  }

  private void check(Team team, Doing doing) {
    if (doing instanceof Working working) {
      PhasePosition at = working.at();
      if (team.point(at.index()).completed() >= at.round()) {
        violations.add("works on a completed phase");
      }
      for (PhasePosition earlier = new PhasePosition(1, 0);
          !earlier.equals(at);
          earlier = earlier.next(PHASES)) {
        for (String agent : TEAM) {
          if (!team.finished().contains(List.of(agent, earlier))) {
            violations.add("works before all have finished");
          }
        }
      }
    }
  }

  private static List<Team> disturbances(Team team) {
    List<Team> next = new ArrayList<>();
    for (int agent = 0; team.kills() > 0 && agent < TEAM.size(); agent++) {
      next.add(
          new Team(
                  team.journals(),
                  team.agents(),
                  team.finished(),
                  team.kills() - 1,
                  team.timeouts())
              .with(agent, STARTING));
    }
    for (int phase = 0; team.timeouts() > 0 && phase < PHASES; phase++) {
      Generation open = team.point(phase).open().orElse(null);
      if (open != null) {
        next.add(
            new Team(
                    team.journals(),
                    team.agents(),
                    team.finished(),
                    team.kills(),
                    team.timeouts() - 1)
                .appending(phase, open.endAtDeadline(open.deadlines().get(0), "timeout", NOW)));
      }
    }
    return next;
  }

  private Optional<Team> step(Team team, int agent) {
    Doing doing = team.agents().get(agent);
    if (doing instanceof Counting counting) {
      return Optional.of(team.with(agent, count(team, TEAM.get(agent), counting)));
    }
    if (doing instanceof Calling calling) {
      return call(team, agent, calling);
    }
    PhasePosition at = ((Working) doing).at();
    if (at.equals(LAST)) {
      return Optional.empty();
    }
    Set<List<Object>> finished = new HashSet<>(team.finished());
    finished.add(List.of(TEAM.get(agent), at));
    return Optional.of(
        new Team(team.journals(), team.agents(), finished, team.kills(), team.timeouts())
            .with(agent, advancing(TEAM.get(agent), at)));
  }

  private Doing count(Team team, String agent, Counting counting) {
    Step<PhaseCount> answer =
        new PhaseCount.Read("phase", agent).next(team.point(counting.read().size()), NOW, "");
    List<PhaseCount> read = plus(counting.read(), ((Step.Done<PhaseCount>) answer).result());
    if (read.size() < PHASES) {
      return new Counting(read, counting.earlier());
    }
    List<Long> completed = read.stream().map(PhaseCount::completed).toList();
    io.agentsync.model.report.Team found =
        io.agentsync.model.report.Team.of(
            Scope.NONE,
            List.of("p", "q"),
            Map.of("p", read.get(0).status(), "q", read.get(1).status()));
    PhasePosition at = found.position();
    if (!found.fits(completed)) {
      if (completed.equals(counting.earlier())) {
        violations.add("finds no position");
      }
      return new Counting(List.of(), completed);
    }
    return waitsAfterEarlierArrival && read.get(at.index()).finished().isPresent()
        ? advancing(agent, at)
        : new Working(at);
  }

  private static Optional<Team> call(Team team, int agent, Calling calling) {
    PhasePosition at = calling.at();
    SyncRecord decided = calling.toAppend();
    if (decided != null) {
      return Optional.of(
          team.appending(at.index(), decided).with(agent, new Calling(at, calling.call(), null)));
    }
    String op = TEAM.get(agent) + team.journals().get(at.index()).size();
    Step<SyncResult> step = calling.call().next(team.point(at.index()), NOW, op);
    if (step instanceof Step.Append<SyncResult> append) {
      return Optional.of(team.with(agent, new Calling(at, append.then(), append.record())));
    }
    if (step instanceof Step.Done<SyncResult> done) {
      SyncResult result = done.result();
      Doing afterSuccess = result.late() ? STARTING : new Working(at.next(PHASES));
      return Optional.of(
          team.with(agent, result.success() ? afterSuccess : advancing(TEAM.get(agent), at)));
    }
    assertThat(step).isInstanceOf(Step.Wait.class);
    return Optional.empty();
  }

  private static Doing advancing(String agent, PhasePosition at) {
    JoinRequest request =
        new JoinRequest(
            "phase",
            "store",
            agent,
            Optional.of(agent),
            NamedRound.withoutFailures(at.round()),
            Optional.of(new Spec(Set.copyOf(TEAM), CompletionRule.ALL, Duration.ofSeconds(1))),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            true,
            Membership.NONE,
            Caller.UNKNOWN);
    return new Calling(at, new FindGeneration(request), null);
  }

  private static <T> List<T> plus(List<T> list, T last) {
    List<T> longer = new ArrayList<>(list);
    longer.add(last);
    return longer;
  }

  private static <T> List<T> replaced(List<T> list, int index, T value) {
    return IntStream.range(0, list.size()).mapToObj(i -> i == index ? value : list.get(i)).toList();
  }
}
