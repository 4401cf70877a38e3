package io.agentsync.cli.monitor;

import static io.agentsync.cli.monitor.Snapshots.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AgentsViewTest {

  private static final AgentEntry WRITER =
      AgentEntry.of(
          new AgentInfo(
              "writer",
              "",
              AgentStatus.ACTIVE,
              Liveness.ALIVE,
              "",
              NOW.minusSeconds(900),
              NOW,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Set.of(),
              Map.of()));

  private static String row(int quietSeconds, Set<ScopedName> blamed) {
    AgentActivity activity =
        new AgentActivity(
            "writer",
            NOW.minusSeconds(quietSeconds),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    ProgressMark progress =
        new ProgressMark(NOW, Map.of(WRITER.name(), activity), Map.of(), Scope.NONE);
    return new AgentsView(
            List.of(WRITER),
            0,
            Set.of(),
            blamed,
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
}
