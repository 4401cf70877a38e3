package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.coding.mcp.MeetTask.State;
import io.agentsync.cli.coding.mcp.answer.MeetAnswer;
import io.agentsync.cli.render.agent.ReplayedArrival;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.WhichGenerationException;
import io.agentsync.model.report.CheckIns;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The {@code meet} tool. It records an agent's arrival, then waits until the generation ends, the
 * maximum wait passes, or there is a cause that the agent should act on. The arrival still counts
 * after the call returns.
 */
final class MeetTool {

  /** Stays below the 60 seconds after which several clients abandon a call. */
  static final Duration MAX_WAIT = Duration.ofSeconds(50);

  /** The time allowed for reading an outcome that has already been recorded. */
  private static final Duration TIME_TO_READ = Duration.ofSeconds(5);

  /** Deadlines that differ by less than this count as the same. */
  private static final Duration PRECISION = Duration.ofSeconds(1);

  /** Limits the memory that results take. Clients stop polling a task once it has ended. */
  private static final int MOST_ENDED_TASKS = 100;

  private final AgentSynchronizer synchronizer;
  private final StoreAdmin admin;
  private final ClientAgents agents;
  private final TimeSource time;
  private final NewsWait waits;
  private final UnaryOperator<Text> commands;

  /** What each waiting agent has already been told. */
  private final Map<Arrival, MeetNews> news = new ConcurrentHashMap<>();

  /** The arrivals whose outcome has not been returned yet, with the conversation that made each. */
  private final Map<Arrival, Optional<String>> unanswered = new ConcurrentHashMap<>();

  /** The final states of tasks, the oldest first. */
  private final Map<MeetTask, State> ended = new LinkedHashMap<>();

  private record Arrival(String agent, String syncId, long generation) {}

  MeetTool(
      AgentSynchronizer synchronizer,
      ClientAgents agents,
      TimeSource time,
      NewsWait waits,
      UnaryOperator<Text> commands) {
    this.commands = commands;
    this.synchronizer = synchronizer;
    this.admin = InternalAccess.admin(synchronizer);
    this.agents = agents;
    this.time = time;
    this.waits = waits;
  }

  ToolAnswer call(ToolCall call, DroppedOutcomes.Caller caller) {
    ToolArguments arguments = call.arguments();
    String syncId = arguments.syncPoint();
    String agent = arguments.name("agent");
    SyncOptions.Builder options = SyncOptions.builder();
    arguments.number("after").ifPresent(options::after);
    arguments.payload().ifPresent(options::payload);
    Optional<Duration> timeout = arguments.duration("timeout");
    timeout.ifPresent(options::timeout);
    Optional<Duration> asked = arguments.seconds("wait_seconds");
    Duration maxWait = asked.orElse(MAX_WAIT);
    Optional<String> conversation = call.request().conversation();
    try {
      maxWait = maxWait.minus(agents.register(agent, call, maxWait));
      SyncStatus point = arrive(syncId, agent, arguments.names("with"), options.build());
      unanswered.put(new Arrival(agent, syncId, point.generation()), conversation);
      String notes = arguments.notes() + timeout.map(it -> noteOnTimeout(point, it)).orElse("");
      long limit = asked.map(Duration::toSeconds).orElse(0L);
      MeetTask task =
          new MeetTask(syncId, point.generation(), agent, now(), limit, admin.scope().job());
      if (call.request().knowsTasks()
          && point.open()
          && maxWait.toSeconds() > 0
          && notes.isEmpty()
          && task.hasValidId()) {
        return new ToolAnswer(
            "task",
            task.json(working(point, Explanation.toCauses(diagnose(point).explanations()))));
      }
      MeetAnswer answer = answer(point, agent, awaitNews(point, agent, maxWait, call.progress()));
      if (!point.open() && answer.result().isPresent()) {
        notes +=
            ReplayedArrival.warning(answer.scope(), agent, options.build(), answer.result().get())
                .map(warning -> warning + " ")
                .orElse("");
      }
      if (answer.result().isPresent()) {
        caller.sending(outcomeOf(syncId, point.generation()));
      }
      return complete(agent, notes, answer);
    } catch (WhichGenerationException e) {
      boolean awaited =
          conversation.equals(unanswered.get(new Arrival(agent, syncId, e.completed())));
      boolean dropped = caller.mayHaveDropped(outcomeOf(syncId, e.completed()));
      return ToolAnswer.of(
          arguments.notes() + MeetAnswer.question(syncId, e, awaited, dropped, now()));
    } catch (UnknownSyncPointException e) {
      return ToolAnswer.failure(
          "%sNothing was done: the sync point %s does not exist yet. Call meet again and list the other agents in `with`."
              .formatted(arguments.notes(), syncId));
    }
  }

  private DroppedOutcomes.Outcome outcomeOf(String syncId, long generation) {
    return new DroppedOutcomes.Outcome(admin.scope().job(), syncId, generation);
  }

  /**
   * Arrives. A call that names no agents opens a generation with the timeout of the previous one
   * (SP-2), so the deadline is extended if the caller asked for more.
   */
  private SyncStatus arrive(String syncId, String agent, Set<String> others, SyncOptions options) {
    SyncStatus point = synchronizer.arrive(syncId, agent, others, options);
    Duration lacking = options.timeout().map(it -> lacking(point, it)).orElse(Duration.ZERO);
    if (lacking.compareTo(PRECISION) < 0 || !point.arrived().equals(Set.of(agent))) {
      return point;
    }
    SyncRepair extend =
        new SyncRepair.Extend(lacking, Optional.of("to match the timeout requested by " + agent));
    return admin.reports().repair(syncId, point.generation(), extend).report().after();
  }

  /** Returns by how much the deadline of an open generation falls short of a timeout. */
  private Duration lacking(SyncStatus point, Duration timeout) {
    return point.open() && point.startedAt().isPresent() && point.deadline().isPresent()
        ? Duration.between(
            point.deadline().get(), Sleeps.skipSinceStart(point, now()).orElseThrow().plus(timeout))
        : Duration.ZERO;
  }

  private String noteOnTimeout(SyncStatus point, Duration timeout) {
    Instant latest = now().plus(timeout).plus(PRECISION);
    if (lacking(point, timeout).compareTo(PRECISION) >= 0) {
      return "Your timeout has no effect, because an earlier deadline is already set. Call extend if you need more time. ";
    }
    return point.open() && point.deadline().filter(latest::isBefore).isPresent()
        ? "Your timeout has no effect, because a later deadline is already set. "
        : "";
  }

  /** Returns the state of a task. Once it is final, later calls return the same state. */
  synchronized State state(MeetTask task) {
    State state = Objects.requireNonNullElseGet(ended.get(task), () -> currentState(task));
    if (state.isFinal()) {
      ended.put(task, state);
      if (ended.size() > MOST_ENDED_TASKS) {
        ended.remove(ended.keySet().iterator().next());
      }
    }
    return state;
  }

  private State currentState(MeetTask task) {
    Optional<SyncResult> result = await(task.syncId(), task.generation(), NewsWait.SHORTEST_WAIT);
    if (result.isEmpty()) {
      SyncStatus newest = synchronizer.getSyncStatus(task.syncId());
      if (newest.generation() < task.generation()) {
        throw new InvalidRequestException(
            "Unknown task: %s has no generation %d.".formatted(task.syncId(), task.generation()));
      }
      if (newest.open() && newest.generation() == task.generation()) {
        if (!newest.arrived().contains(task.agent())) {
          return withdrawn(task);
        }
        List<Explanation> causes = diagnose(newest).explanations();
        boolean early = task.hasWaited(now()) || news(task.agent(), newest).isAmong(causes, now());
        // A completed task is final, so it waits for an outcome that is about to be known.
        boolean ending = newest.deadline().filter(now().plus(PRECISION)::isAfter).isPresent();
        return early && !ending
            ? completed(task, answer(newest, task.agent(), result))
            : working(newest, Explanation.toCauses(causes));
      }
      // The generation ended just after the wait did.
      result = await(task.syncId(), task.generation(), TIME_TO_READ);
    }
    SyncResult end =
        result.orElseThrow(() ->
            new AgentSyncException(
                "%s#%d has no outcome yet. Retry the request."
                    .formatted(task.syncId(), task.generation())));
    if (!end.arrived().contains(task.agent())) {
      return withdrawn(task);
    }
    // Repeating the call writes nothing, because the agent has already arrived.
    SyncStatus point =
        synchronizer.arrive(
            task.syncId(),
            task.agent(),
            Set.of(),
            SyncOptions.builder().after(task.generation() - 1).build());
    return completed(task, outcome(point, result));
  }

  private State working(SyncStatus point, List<Cause> causes) {
    return State.working(
        MeetAnswer.waiting(point)
            + MeetAnswer.deadline(point, now())
            + ". "
            + causes.stream().findFirst().map(cause -> cause.summary().get(0) + " ").orElse("")
            + "End your turn now. The result will tell you whether to go on.",
        now());
  }

  private State completed(MeetTask task, MeetAnswer answer) {
    return State.completed(complete(task.agent(), "", answer), now());
  }

  private State withdrawn(MeetTask task) {
    return State.cancelled(
        "The arrival of %s at %s#%d was withdrawn."
            .formatted(task.agent(), task.syncId(), task.generation()),
        now());
  }

  private ToolAnswer complete(String agent, String ofCall, MeetAnswer answer) {
    String notes = ofCall;
    if (answer.result().isPresent()) {
      Arrival arrival = new Arrival(agent, answer.point().syncId(), answer.point().generation());
      unanswered.remove(arrival);
      news.remove(arrival);
    } else {
      news(agent, answer.point()).markReported(answer.explanations());
      notes += AgentTools.storeNote(admin.reports().writeObstacle());
    }
    return new ToolAnswer(notes + answer.text(), Optional.of(answer.json(notes)), false);
  }

  private Optional<SyncResult> await(String syncId, long generation, Duration maxWait) {
    try {
      return synchronizer.awaitSyncPoint(syncId, generation, maxWait);
    } catch (InterruptedException e) {
      // The client is shutting down this server. It can repeat the request after a restart.
      return Optional.empty();
    }
  }

  /** Waits for the end of a generation, or for a cause that the agent should know about. */
  private Optional<SyncResult> awaitNews(
      SyncStatus point, String agent, Duration maxWait, ToolCall.Progress progress) {
    NewsWait.Awaited<SyncResult> end =
        new NewsWait.Awaited<>(
            point.syncId(),
            agent,
            limit -> synchronizer.awaitSyncPoint(point.syncId(), point.generation(), limit),
            () -> delay(point));
    return waits.await(end, news(agent, point), maxWait, progress);
  }

  private Optional<NewsWait.Delay> delay(SyncStatus point) {
    return Optional.of(diagnose(point))
        .filter(found -> isStillOpen(point, found))
        .map(it ->
            new NewsWait.Delay(
                it.explanations(),
                MeetAnswer.progress(it.status(), Explanation.toCauses(it.explanations()))));
  }

  private MeetNews news(String agent, SyncStatus point) {
    return news.computeIfAbsent(
        new Arrival(agent, point.syncId(), point.generation()),
        any -> new MeetNews(synchronizer.registry()));
  }

  private WaitDiagnosis diagnose(SyncStatus point) {
    return CheckIns.optional(admin.reports().diagnose(point.syncId()));
  }

  private static boolean isStillOpen(SyncStatus arrived, WaitDiagnosis diagnosis) {
    return diagnosis.status().open() && diagnosis.status().generation() == arrived.generation();
  }

  private MeetAnswer answer(SyncStatus arrived, String agent, Optional<SyncResult> result) {
    if (result.isPresent()) {
      return outcome(arrived, result);
    }
    WaitDiagnosis diagnosis = diagnose(arrived);
    if (isStillOpen(arrived, diagnosis)) {
      SyncStatus newest = diagnosis.status();
      return new MeetAnswer(
          newest,
          result,
          diagnosis.explanations(),
          diagnosis.missed().filter(before -> before.late().contains(agent)),
          now(),
          admin.scope(),
          commands);
    }
    // The generation ended just after the wait did.
    return outcome(arrived, await(arrived.syncId(), arrived.generation(), TIME_TO_READ));
  }

  private MeetAnswer outcome(SyncStatus point, Optional<SyncResult> result) {
    boolean timedOut = result.filter(end -> end.outcome() == SyncOutcome.TIMED_OUT).isPresent();
    return new MeetAnswer(
        point,
        result,
        timedOut ? explainTimeout(point) : List.of(),
        Optional.empty(),
        now(),
        admin.scope(),
        commands);
  }

  private List<Explanation> explainTimeout(SyncStatus point) {
    try {
      return CheckIns.optional(
          admin.reports().diagnose(point.syncId(), point.generation()).explanations());
    } catch (StoreException | UnknownSyncPointException e) {
      // The agent still needs its outcome, which lacks only the hint about the timeout.
      return List.of();
    }
  }

  private Instant now() {
    return time.now().wall();
  }
}
