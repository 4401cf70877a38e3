package io.agentsync.cli.monitor;

import static io.agentsync.cli.monitor.Snapshots.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.Step;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.Whereabouts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentsViewTest {

  private static final AgentEntry WRITER = writer(Optional.empty());

  private static AgentEntry writer(Optional<String> action) {
    return Snapshots.entry(
        new AgentInfo(
            "writer",
            "",
            AgentStatus.ACTIVE,
            Liveness.ALIVE,
            "",
            NOW.minusSeconds(900),
            NOW,
            action,
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private static AgentActivity activity(Instant progress, Optional<Step> step) {
    return new AgentActivity(
        "writer",
        progress,
        step,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static String row(int quietSeconds, Set<ScopedName> blamed) {
    AgentActivity activity = activity(NOW.minusSeconds(quietSeconds), Optional.empty());
    return row(
        WRITER,
        new ProgressMark(
            NOW, new Activities(Map.of(WRITER.name(), activity), Sleeps.NONE), Whereabouts.NONE),
        blamed);
  }

  private static String row(AgentEntry agent, ProgressMark progress, Set<ScopedName> blamed) {
    return new AgentsView(
            List.of(agent),
            0,
            Set.of(),
            blamed,
            Map.of(),
            ScopeLabels.WHOLE,
            progress,
            NOW,
            new ScreenSize(80, 24),
            new TextStyle(false, true, OptionalInt.of(80)))
        .lines(3)
        .get(2);
  }

  @Test
  void aWorkingAgentHasACheckMark() {
    assertThat(row(1, Set.of())).startsWith("✓ writer");
  }

  @Test
  void aQuietAgentHasNoCheckMark() {
    assertThat(row(600, Set.of())).startsWith("◐ writer");
  }

  @Test
  void anAgentBehindAProblemIsMarkedEvenIfItUsesTheProcessor() {
    assertThat(row(1, Set.of(WRITER.name()))).startsWith("! writer");
  }

  @ParameterizedTest
  @CsvSource({"30, ': loading'", "10, ': last reported \"loading\"'"})
  void anActionIsCurrentUntilTheNextArrival(int secondsSinceArrival, String end) {
    assertThat(rowWithAction(NOW.minusSeconds(20), NOW.minusSeconds(secondsSinceArrival)).strip())
        .endsWith(end);
  }

  private static String rowWithAction(Instant reported, Instant arrived) {
    AgentActivity activity =
        activity(NOW, Optional.of(new Step("loading", reported, Optional.empty())));
    ProgressMark progress =
        new ProgressMark(
            NOW,
            new Activities(Map.of(WRITER.name(), activity), Sleeps.NONE),
            new Whereabouts(Map.of(), Map.of(WRITER.name(), arrived), List.of(), List.of()));
    return row(writer(Optional.of("loading")), progress, Set.of());
  }
}
