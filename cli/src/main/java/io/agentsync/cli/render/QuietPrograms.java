package io.agentsync.cli.render;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The programs that make no progress while none of their stages is open. No wait can explain them,
 * because nothing is waiting. They are not errors, since a program may rightly be idle.
 */
public record QuietPrograms(List<AgentEntry> programs, ProgressMark progress) {

  public static final QuietPrograms NONE = new QuietPrograms(List.of(), ProgressMark.NONE);

  private static final int MOST = 3;

  /** Leaves out the programs that are making progress. */
  public QuietPrograms {
    programs = programs.stream().filter(progress::stalled).toList();
  }

  /** Returns the programs of the jobs that have no open wait. */
  public static List<AgentEntry> outsideStages(Diagnoses found) {
    Set<Scope> waiting =
        found.waits().stream()
            .filter(it -> it.status().open())
            .map(WaitStatus::scope)
            .collect(Collectors.toSet());
    return found.roster().agents().stream()
        .filter(it -> it.info().agentId().equals(Programs.AGENT) && !waiting.contains(it.scope()))
        .filter(it -> it.info().liveness() != Liveness.DEAD)
        .toList();
  }

  public boolean isEmpty() {
    return programs.isEmpty();
  }

  List<String> lines(boolean all, TextStyle style) {
    List<String> lines = new ArrayList<>();
    for (AgentEntry program : all ? programs : programs.stream().limit(MOST).toList()) {
      ProgressMark own = progress.around(program);
      lines.addAll(
          style.wrap(
              style.plain(
                  "%s job %s: its program is running, but not in a stage, and has been %s"
                      .formatted(
                          SyncPointMark.SYNCING.symbol(style),
                          program.scope().id(),
                          own.phrase(program.info()).orElseThrow())),
              2));
      own.evidence(program.info())
          .ifPresent(it -> lines.addAll(style.wrap(style.plain("  " + it), 2)));
      lines.add("");
    }
    if (!all && programs.size() > MOST) {
      lines.addAll(List.of("and %d more, which --all shows".formatted(programs.size() - MOST), ""));
    }
    return lines;
  }
}
