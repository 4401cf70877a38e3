package io.agentsync.cli.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.DiagnosesReport;
import io.agentsync.cli.render.DiagnosisReport;
import io.agentsync.cli.render.JsonFields;
import io.agentsync.cli.render.ListReport;
import io.agentsync.cli.render.RegistryReport;
import io.agentsync.cli.render.RepairSummary;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.SyncPointOrder;
import io.agentsync.cli.render.TextStyle;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The tools of coding agents. {@code tools.json} describes them. */
final class AgentTools implements AutoCloseable {

  private static final int MOST_CAUSES = 5;
  private static final int MOST_SYNC_POINTS = 20;
  private static final TextStyle STYLE = new TextStyle(false, true, OptionalInt.empty());

  private final AgentSynchronizer synchronizer;
  private final TimeSource time;
  private final ClientAgents agents;
  private final MeetTool meet;
  private final ProposeTool propose;

  /**
   * Creates the tools.
   *
   * @param commands adds the store to the commands in a text
   * @param progressInterval time between two messages of a waiting call
   */
  AgentTools(
      AgentSynchronizer synchronizer,
      TimeSource time,
      UnaryOperator<String> commands,
      Duration progressInterval) {
    this.synchronizer = synchronizer;
    this.time = time;
    this.agents = new ClientAgents(synchronizer.registry());
    this.meet =
        new MeetTool(synchronizer, agents, time, progressInterval, ConcurrentHashMap.newKeySet());
    this.propose = new ProposeTool(synchronizer, agents, commands);
  }

  /**
   * Calls a tool.
   *
   * @throws McpException if there is no such tool
   */
  ToolAnswer call(ToolCall call) throws McpException {
    try {
      return switch (call.tool()) {
        case "meet" -> meet.call(call);
        case "status" -> ToolAnswer.of(status());
        case "diagnose" ->
            ToolAnswer.of(
                call.arguments().has("sync_point") ? diagnose(call.arguments()) : diagnoseAll());
        case "extend" -> extend(call.arguments());
        case "propose" -> propose.call(call);
        default ->
            throw McpException.invalidParameters(call.request(), "There is no tool " + call.tool());
      };
    } catch (AgentConflictException e) {
      String advice =
          agents.mayBecomeFree(e.agentId(), call)
              ? "If that was you before /clear or a restart, call again: the name is free a minute later. Otherwise use"
              : "Use";
      return ToolAnswer.failure(
          "Nothing was done: %s is another agent, %s. %s another name, and tell the agents that wait for you."
              .formatted(e.agentId(), e.process().orElse("which may be alive"), advice));
    } catch (AgentSyncException e) {
      return ToolAnswer.failure(call.arguments().notes() + e.getMessage());
    }
  }

  /**
   * Answers a request about a task.
   *
   * @throws McpException if there is no such task, or the client has not declared that it knows
   *     them
   */
  JsonFields answerAboutTask(McpMessage request) throws McpException {
    if (!request.knowsTasks()) {
      throw McpException.tasksNotDeclared(request);
    }
    String id = McpMessage.text(request.params(), "taskId").orElse("");
    MeetTask task =
        MeetTask.parse(id)
            .orElseThrow(
                () -> McpException.invalidParameters(request, "There is no task \"" + id + "\""));
    try {
      JsonFields state = meet.state(task);
      return switch (request.method()) {
        case "tasks/get" -> state;
        // The client stops asking, and the arrival stays. No task needs an update.
        case "tasks/cancel", "tasks/update" -> new JsonFields();
        default -> throw McpException.unknownMethod(request);
      };
    } catch (AgentSyncException e) {
      throw McpException.invalidParameters(request, String.valueOf(e.getMessage()));
    }
  }

  /** Notes that the client has closed the connection of one conversation. */
  void release(String lease) {
    agents.release(lease);
  }

  private String status() {
    Instant now = now();
    StoreSurvey points = synchronizer.admin().survey();
    List<SyncStatus> shown =
        SyncPointOrder.PROBLEMS.sort(points.syncPoints(), points.causes(), now).stream()
            .limit(MOST_SYNC_POINTS)
            .toList();
    RegistrySurvey registry = synchronizer.admin().agents();
    List<AgentInfo> living =
        registry.agents().stream().filter(agent -> agent.liveness() != Liveness.DEAD).toList();
    String store = synchronizer.location();
    List<Problem> problems =
        Stream.concat(points.problems().stream(), registry.problems().stream()).toList();
    return text(
        "There are no sync points and no agents yet.",
        problems,
        new ListReport(store, now, points.causes(), shown, List.of()),
        new RegistryReport(store, now, living, Optional.empty(), List.of()));
  }

  private String diagnose(ToolArguments arguments) {
    SyncDiagnosis diagnosis = synchronizer.diagnoseSyncIssues(arguments.syncPoint());
    return arguments.notes()
        + text(
            "",
            diagnosis.problems(),
            new DiagnosisReport(synchronizer.location(), now(), diagnosis));
  }

  private String diagnoseAll() {
    StoreDiagnosis found = synchronizer.admin().diagnoseAll();
    List<SyncDiagnosis> stuck =
        found.syncPoints().stream()
            .filter(each -> each.status().open() || !each.healthy())
            .toList();
    return text(
        "No sync point is open, and none has failed.",
        found.problems(),
        new DiagnosesReport(
            synchronizer.location(), now(), found.causes(), MOST_CAUSES, stuck, found.problems()));
  }

  private ToolAnswer extend(ToolArguments arguments) {
    String syncId = arguments.syncPoint();
    Duration by =
        arguments
            .seconds("by_seconds")
            .orElseThrow(() -> new InvalidRequestException("by_seconds is missing."));
    SyncRepair repair = new SyncRepair.Extend(by, Optional.of(arguments.text("reason")));
    RepairSummary summary =
        new RepairSummary(
            synchronizer.location(),
            repair,
            false,
            synchronizer.admin().repair(syncId, arguments.generation(), repair),
            now());
    return new ToolAnswer(
        arguments.notes() + summary.sentence(), Optional.empty(), !summary.report().effective());
  }

  private static String text(String ifEmpty, List<Problem> problems, Report... reports) {
    List<String> lines = new ArrayList<>();
    for (Report report : reports) {
      lines.addAll(report.table(STYLE));
      lines.add("");
    }
    problems.forEach(
        problem -> lines.add("Unreadable: " + problem.path() + ": " + problem.reason()));
    String text = String.join("\n", lines).strip();
    return text.isEmpty() ? ifEmpty : text;
  }

  private Instant now() {
    return time.now().wall();
  }

  @Override
  public void close() {
    agents.close();
  }
}
