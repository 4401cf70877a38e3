package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.Reports;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.diagnose.DiagnosesReport;
import io.agentsync.cli.render.diagnose.DiagnosisReport;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.render.maintenance.RepairSummary;
import io.agentsync.cli.render.registry.RegistryReport;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.CheckIns;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.UnwritableStore;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.ShellWord;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs the tools that coding agents call. Their descriptions are in {@code tools.json}. */
final class AgentTools {
  // These limits keep a large store from filling the model's context.
  private static final int MOST_CAUSES = 5;
  private static final int MOST_SYNC_POINTS = 20;
  private static final Set<String> BEGIN_A_JOB = Set.of("check_in", "meet", "deliver", "gather");

  private static final TextStyle STYLE = new TextStyle(false, true, OptionalInt.empty());

  private final AgentSynchronizer synchronizer;
  private final StoreAdmin admin;
  private final TimeSource time;
  private final ClientAgents agents;
  private final UnaryOperator<Text> commands;
  private final MeetTool meet;
  private final GatherTool gather;
  private final ProposeTool propose;

  /**
   * Creates the tools.
   *
   * @param commands adds the store to the commands in a text
   * @param progressInterval the time between progress messages while a call is waiting
   */
  AgentTools(
      AgentSynchronizer synchronizer,
      ClientAgents agents,
      TimeSource time,
      UnaryOperator<Text> commands,
      Duration progressInterval) {
    this.synchronizer = synchronizer;
    this.admin = InternalAccess.admin(synchronizer);
    this.time = time;
    this.agents = agents;
    this.commands = commands;
    NewsWait waits = new NewsWait(admin, time, progressInterval);
    this.meet = new MeetTool(synchronizer, agents, time, waits, commands);
    this.gather = new GatherTool(synchronizer, agents, time, waits, commands);
    this.propose = new ProposeTool(synchronizer, admin, agents, commands);
  }

  /**
   * Calls a tool.
   *
   * @throws McpException if there is no such tool
   */
  ToolAnswer call(ToolCall call, DroppedOutcomes.Caller caller) throws McpException {
    String tool = call.request().tool();
    ToolArguments arguments = call.arguments();
    try {
      if (arguments.nonBlank("job").isPresent() && !BEGIN_A_JOB.contains(tool)) {
        admin.job().requireKnown();
      }
      return switch (tool) {
        case "meet" -> meet.call(call, caller);
        case "status" -> ToolAnswer.of(belowNotes(status(), arguments));
        case "diagnose" ->
            ToolAnswer.of(
                belowNotes(
                    arguments.has("sync_point") ? diagnose(arguments) : diagnoseAll(), arguments));
        case "extend" -> extend(arguments);
        case "propose" -> propose.call(call);
        case "check_in" -> new CheckInTool(synchronizer, admin, agents).call(call);
        case "deliver" -> new DeliverTool(synchronizer, admin, agents, commands).call(call);
        case "gather" -> gather.call(call, caller);
        default ->
            throw McpException.invalidParameters(call.request(), "Unknown tool \"" + tool + "\"");
      };
    } catch (AgentConflictException e) {
      return ToolAnswer.failure(arguments.notes() + nameTaken(e, call));
    } catch (UnknownSyncPointException e) {
      return ToolAnswer.failure(arguments.notes() + e.getMessage() + jobsThatHave(arguments));
    } catch (AgentSyncException e) {
      return ToolAnswer.failure(arguments.notes() + e.getMessage());
    }
  }

  /**
   * Handles a request about a task.
   *
   * @throws McpException if there is no such task, the store has failed, or the client has not
   *     declared support for tasks
   */
  JsonFields answerAboutTask(McpMessage request) throws McpException {
    if (!request.knowsTasks()) {
      throw McpException.tasksNotDeclared(request);
    }
    String id = McpMessage.text(request.params(), "taskId").orElse("");
    MeetTask task =
        MeetTask.parse(id)
            .orElseThrow(
                () -> McpException.invalidParameters(request, "Unknown task \"" + id + "\""));
    try {
      JsonFields state = task.json(meet.state(task));
      // Cancelling a task keeps the arrival, and there is nothing to update in a task.
      return request.method().equals("tasks/get") ? state : new JsonFields();
    } catch (UnknownSyncPointException | InvalidRequestException e) {
      // To a client, this code means that there is no such task.
      throw McpException.invalidParameters(request, String.valueOf(e.getMessage()));
    } catch (AgentSyncException e) {
      throw McpException.unavailable(request, String.valueOf(e.getMessage()));
    }
  }

  /** Names the other jobs that have a sync point which was not found. */
  private String jobsThatHave(ToolArguments arguments) {
    try {
      List<String> jobs =
          admin.reports().findInAllRuns(arguments.syncPoint()).stream()
              .map(WaitStatus::scope)
              .filter(it -> !it.equals(admin.scope()))
              .flatMap(it -> it.job().stream())
              .toList();
      return jobs.isEmpty()
          ? ""
          : " It exists in %s %s, so pass the argument `job`."
              .formatted(
                  jobs.size() == 1 ? "job" : "the jobs", Phrases.some(NameOrder.sorted(jobs)));
    } catch (AgentSyncException e) {
      // The first error matters more than this hint.
      return "";
    }
  }

  /** Explains who is using the name that the caller asked for, and how to free it. */
  private String nameTaken(AgentConflictException conflict, ToolCall call) {
    String agent = conflict.agentId();
    return "Nothing was done: the name %s is in use by another agent (%s). %s a different name, and give it to the agents that are waiting for you."
        .formatted(
            agent,
            conflict.process().orElse("it may still be running"),
            agents
                .otherConversation(agent, call)
                .map(conversation -> howToEnd(conversation, agent) + " Otherwise, use")
                .orElse("Use"));
  }

  /** Codex's shared server keeps running a conversation's turn after its window is closed. */
  private String howToEnd(String conversation, String agent) {
    String state =
        admin.reports().survey().points().stream()
            .filter(point -> point.status().open() && point.waiting().contains(agent))
            .map(WaitStatus::status)
            .findFirst()
            .map(point ->
                "That conversation is still waiting at %s#%d, and closing its window does not end it. If it was yours,"
                    .formatted(point.syncId(), point.generation()))
            .orElse(
                "If that was you before /clear or a restart, retry this call: an idle conversation ends one minute after its window is closed. If the name is still in use,");
    return "%s ask your user to end that conversation: run `codex resume %s`, press Esc and type /quit. The name is released one minute after /quit or /clear, and you can then retry this call."
        .formatted(state, ShellWord.of(conversation));
  }

  /** Puts the notes on a line of their own, so that a table keeps its columns. */
  private static String belowNotes(String report, ToolArguments arguments) {
    return (arguments.notes().strip() + "\n" + report).strip();
  }

  private String status() {
    Instant now = now();
    Reports reports = admin.reports().inOnePass();
    StoreReport points = reports.report();
    List<Explanation> causes = CheckIns.optional(points.all().causes());
    List<WaitStatus> shown =
        SyncPointOrder.PROBLEMS.sort(points.points(), causes, now, false).stream()
            .limit(MOST_SYNC_POINTS)
            .toList();
    Roster registry = reports.agents();
    List<AgentEntry> running =
        registry.agents().stream()
            .filter(agent -> agent.info().liveness() != Liveness.DEAD)
            .toList();
    String store = synchronizer.location();
    List<Problem> problems =
        Stream.concat(points.unreadableOrDamaged().stream(), registry.problems().stream()).toList();
    return storeNote(points.unwritable())
        + text(
            "There are no sync points or agents yet.",
            problems,
            new ListReport(store, now, points, causes, shown, true, true, Optional.empty()),
            new RegistryReport(
                store, now, running, progress().ofAgents(running), Optional.empty(), List.of()));
  }

  /** Returns a line if agents cannot write to the store, or else an empty string. */
  static String storeNote(Optional<String> obstacle) {
    return obstacle.isEmpty()
        ? ""
        : new UnwritableStore(obstacle.get()).sentence() + " " + UnwritableStore.CAVEAT + "\n";
  }

  private String diagnose(ToolArguments arguments) {
    WaitDiagnosis diagnosis =
        CheckIns.optional(admin.reports().diagnose(arguments.syncPoint(), arguments.generation()));
    return text(
        "",
        diagnosis.problems(),
        new DiagnosisReport(
            synchronizer.location(),
            now(),
            admin.reports().judge(diagnosis),
            progress().ofDiagnoses(List.of(diagnosis)),
            false,
            List.of()));
  }

  private String diagnoseAll() {
    StoreReport found = admin.reports().diagnoseForCodingAgents();
    return text(
        "No sync point is open, and none has failed.",
        found.unreadable(),
        new DiagnosesReport(
            synchronizer.location(),
            now(),
            found,
            Grouping.besidesCauses(found.all()),
            MOST_CAUSES,
            found.diagnoses(),
            progress().ofDiagnoses(found.diagnoses()),
            false));
  }

  private ToolAnswer extend(ToolArguments arguments) {
    String syncId = arguments.syncPoint();
    Duration by =
        arguments
            .seconds("by_seconds")
            .orElseThrow(
                () -> new InvalidRequestException("The argument `by_seconds` is required."));
    SyncRepair repair = new SyncRepair.Extend(by, Optional.of(arguments.text("reason")));
    WaitRepair result = admin.reports().repair(syncId, arguments.generation(), repair);
    RepairSummary summary =
        new RepairSummary(synchronizer.location(), repair, false, result, now());
    return new ToolAnswer(
        arguments.notes() + summary.sentence(), Optional.empty(), !result.report().effective());
  }

  private static String text(String ifEmpty, List<Problem> problems, Report... reports) {
    List<String> lines = new ArrayList<>();
    for (Report report : reports) {
      lines.addAll(report.table(STYLE));
      lines.add("");
    }
    problems.forEach(
        problem -> lines.add("Cannot read " + problem.path() + ": " + problem.reason()));
    String text = String.join("\n", lines).strip();
    return text.isEmpty() ? ifEmpty : text;
  }

  private ProgressReader progress() {
    return new ProgressReader(admin.reports(), now());
  }

  private Instant now() {
    return time.now().wall();
  }
}
