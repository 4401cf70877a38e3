package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.registry.RegistryReport;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.PhasePosition;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.Whereabouts;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the registry shows of ann, whose heartbeat notes a wait. Her last recorded progress is a
 * minute old, as it is after a long wait.
 */
class RegistryNotesTest {

  private static final Instant NOW = Instant.parse("2026-01-01T08:00:00Z");
  private static final Set<String> PAIR = Set.of("ann", "bob");

  /** Returns a team that is in the last of its phases, which began some seconds ago. */
  private static Team team(
      Scope scope, String phases, Set<String> members, int seconds, Set<String> missing) {
    List<String> ids = List.of(phases.split(" ", -1));
    return new Team(
        scope,
        ids,
        members,
        Set.of("guest"),
        Set.of(),
        Set.of(),
        Optional.empty(),
        new PhasePosition(2, ids.size() - 1),
        Optional.of(new Moment(NOW.minusSeconds(seconds), Optional.empty(), 0)),
        missing.isEmpty() ? Optional.empty() : Optional.of(NOW),
        missing,
        Set.of(),
        Set.of(),
        true,
        Set.of(),
        Duration.ZERO);
  }

  private static Team team(Scope scope) {
    return team(scope, "write check", PAIR, 0, Set.of());
  }

  private static RegistryReport report(
      String id, Scope worksIn, String note, Optional<String> blockedAt, Team... teams) {
    AgentInfo info =
        new AgentInfo(
            id,
            "",
            AgentStatus.ACTIVE,
            Liveness.ALIVE,
            "",
            NOW.minusSeconds(900),
            NOW,
            Optional.empty(),
            Optional.of(note),
            Optional.empty(),
            Set.of(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    AgentEntry agent =
        new AgentEntry(
            info,
            ScopedName.registryOf(worksIn),
            false,
            worksIn,
            false,
            false,
            Optional.empty(),
            Optional.empty());
    AgentActivity activity =
        new AgentActivity(
            id,
            NOW.minusSeconds(60),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    ProgressMark progress =
        new ProgressMark(
            NOW,
            new Activities(Map.of(agent.name(), activity), Sleeps.NONE),
            new Whereabouts(
                blockedAt.map(it -> Map.of(agent.name(), it)).orElse(Map.of()),
                Map.of(),
                List.of(),
                List.of(teams)));
    return new RegistryReport(
        "store",
        NOW,
        List.of(agent),
        progress,
        Optional.empty(),
        List.of(),
        Set.of(),
        Map.of(),
        ScopeLabels.WHOLE,
        ShownNames.STORED,
        0,
        false);
  }

  private static String table(RegistryReport report) {
    return String.join("\n", report.table(new TextStyle(false, true, OptionalInt.of(200))))
        .replaceAll(" +", " ");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # situation                             | phases      | began | missing | note  | blocked | row
          the phase has just completed            | write check | 0     |         | write |         | working on check .* now
          the others are already waiting for her  | write check | 1     | ann     | write |         | working on check .* 1s ago
          she has arrived at the next phase       | write check | 0     | bob     | write | check   | ACTIVE .* waiting check
          she has arrived at another barrier      | write check | 0     |         | write | lunch   | ACTIVE .* waiting lunch
          the only phase has just completed       | work        | 0     |         | work  |         | working on work .* now
          she is missing in its next round        | work        | 0     | ann     | work  |         | working on work .* now
          she has arrived in its next round       | work        | 0     | bob     | work  | work    | ACTIVE .* waiting work
          her arrival does not block her          | work        | 0     | bob     | work  |         | ACTIVE .* waiting work
          her arrival cannot be recorded          | work        | 30    | ann     | work  |         | ACTIVE .* waiting work
          she is stuck in the completed wait      | write check | 30    |         | write |         | ACTIVE .* waiting write
          her wait is not a phase                 | write check | 0     |         | lunch |         | ACTIVE .* waiting lunch
          """)
  void theTableDropsOnlyANoteThatIsOutdated(
      String situation,
      String phases,
      int began,
      String missing,
      String note,
      String blocked,
      String row) {
    Team team = team(Scope.NONE, phases, PAIR, began, missing == null ? Set.of() : Set.of(missing));

    assertThat(table(report("ann", Scope.NONE, note, Optional.ofNullable(blocked), team)))
        .containsPattern("(?m) ann " + row + "$");
  }

  @Test
  void aNoteIsDroppedInAJobAndInARun() {
    for (Scope scope : List.of(Scope.ofJob("doc"), Scope.ofRun(Optional.of("doc")))) {
      assertThat(table(report("ann", scope, "write", Optional.empty(), team(scope))))
          .doesNotContain("write");
    }
  }

  @Test
  void theTeamOfAnotherRunSaysNothingAboutANote() {
    Team other = team(Scope.ofRun(Optional.of("old")));

    assertThat(
            table(report("ann", Scope.ofRun(Optional.of("new")), "write", Optional.empty(), other)))
        .contains("waiting write");
  }

  @Test
  void theNoteOfAGuestIsDropped() {
    assertThat(table(report("guest", Scope.NONE, "write", Optional.empty(), team(Scope.NONE))))
        .doesNotContain("write");
  }

  @Test
  void theNoteOfAPhaseOfASubsetIsJudgedByThatSubset() {
    Team whole = team(Scope.NONE, "plan merge", Set.of("ann", "bob", "cy"), 30, Set.of());

    assertThat(table(report("ann", Scope.NONE, "write", Optional.empty(), whole, team(Scope.NONE))))
        .doesNotContain("write");
  }

  @Test
  void programsStillGetTheNote() {
    RegistryReport report = report("ann", Scope.NONE, "write", Optional.empty(), team(Scope.NONE));

    assertThat(report.plain().get(0)).contains("write");
  }
}
