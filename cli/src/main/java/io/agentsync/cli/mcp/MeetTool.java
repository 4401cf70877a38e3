package io.agentsync.cli.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.JsonFields;
import io.agentsync.cli.render.MeetAnswer;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.WhichGenerationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets an agent arrive, and waits for the others for a while, or until there is a cause that the
 * agent should act on. The arrival stays when the wait ends.
 *
 * @param progressInterval time between two messages about the progress
 * @param told the causes with which calls have been answered early
 */
record MeetTool(
    AgentSynchronizer synchronizer,
    ClientAgents agents,
    TimeSource time,
    Duration progressInterval,
    Set<List<?>> told) {

  /** Several clients end a call after 60 s. */
  private static final Duration PATIENCE = Duration.ofSeconds(50);

  /** For an outcome that is recorded already. */
  private static final Duration TIME_TO_READ = Duration.ofSeconds(5);

  private static final Duration SHORTEST_WAIT = Duration.ofMillis(1);

  ToolAnswer call(ToolCall call) {
    ToolArguments arguments = call.arguments();
    String syncId = arguments.syncPoint();
    String agent = arguments.name("agent");
    SyncOptions.Builder options = SyncOptions.builder();
    arguments.number("after").ifPresent(options::after);
    arguments.payload().ifPresent(options::payload);
    Optional<Duration> asked = arguments.seconds("wait_seconds");
    Duration patience = asked.orElse(PATIENCE);
    try {
      patience = patience.minus(agents.register(agent, call, patience));
      SyncStatus point =
          synchronizer.arrive(syncId, agent, arguments.names("with"), options.build());
      long limit = asked.map(Duration::toSeconds).orElse(0L);
      MeetTask task = new MeetTask(syncId, point.generation(), agent, now(), limit);
      if (call.request().knowsTasks()
          && point.open()
          && patience.toSeconds() > 0
          && arguments.notes().isEmpty()
          && task.hasValidId()) {
        return new ToolAnswer("task", working(task, point));
      }
      MeetAnswer answer = answer(point, awaitNews(point, agent, patience, call.progress()));
      return complete(arguments.notes(), answer);
    } catch (WhichGenerationException e) {
      return ToolAnswer.of(arguments.notes() + MeetAnswer.question(syncId, e, now()));
    } catch (UnknownSyncPointException e) {
      return ToolAnswer.failure(
          "%sNothing was done: %s is new. Name the other agents in `with`."
              .formatted(arguments.notes(), syncId));
    }
  }

  /** Returns the state of a task, with the answer of the tool if its generation has ended. */
  JsonFields state(MeetTask task) {
    Optional<SyncResult> result = await(task.syncId(), task.generation(), SHORTEST_WAIT);
    if (result.isEmpty()) {
      SyncStatus newest = synchronizer.getSyncStatus(task.syncId());
      if (newest.open() && newest.generation() == task.generation()) {
        if (!newest.arrived().contains(task.agent())) {
          return withdrawn(task);
        }
        return task.hasWaited(now()) || hasNews(newest, task.agent())
            ? completed(task, answer(newest, result))
            : working(task, newest);
      }
      // It has ended since the wait.
      result = await(task.syncId(), task.generation(), TIME_TO_READ);
    }
    SyncResult end =
        result.orElseThrow(
            () ->
                new InvalidRequestException(
                    "There is no outcome of %s#%d yet. Ask again."
                        .formatted(task.syncId(), task.generation())));
    if (!end.arrived().contains(task.agent())) {
      return withdrawn(task);
    }
    // The same call again: it writes nothing, since the agent has arrived there.
    SyncStatus point =
        synchronizer.arrive(
            task.syncId(),
            task.agent(),
            Set.of(),
            SyncOptions.builder().after(task.generation() - 1).build());
    return completed(task, new MeetAnswer(point, result, Optional.empty(), now()));
  }

  private JsonFields working(MeetTask task, SyncStatus point) {
    return task.json("working", now())
        .put(
            "statusMessage",
            MeetAnswer.waiting(point) + ". End your turn; the result says whether you may go on.");
  }

  private JsonFields completed(MeetTask task, MeetAnswer answer) {
    return task.json("completed", now()).put("result", complete("", answer).json());
  }

  private JsonFields withdrawn(MeetTask task) {
    String message =
        "The arrival of %s in %s#%d was withdrawn"
            .formatted(task.agent(), task.syncId(), task.generation());
    return task.json("cancelled", now()).put("statusMessage", message);
  }

  private static ToolAnswer complete(String notes, MeetAnswer answer) {
    return new ToolAnswer(notes + answer.text(), Optional.of(answer.json(notes)), false);
  }

  private Optional<SyncResult> await(String syncId, long generation, Duration patience) {
    try {
      return synchronizer.awaitSyncPoint(syncId, generation, patience);
    } catch (InterruptedException e) {
      // The client closes this process. It can ask the next one.
      return Optional.empty();
    }
  }

  /** Waits for the end of a generation, or for a cause that the agent should know. */
  private Optional<SyncResult> awaitNews(
      SyncStatus point, String agent, Duration patience, ToolCall.Progress progress) {
    Queue<Thread> waiting = new ArrayDeque<>(List.of(Thread.currentThread()));
    Consumer<Cause> wake =
        cause -> {
          synchronized (waiting) {
            if (isNews(cause, point, agent) && !waiting.isEmpty()) {
              waiting.remove().interrupt();
            }
          }
        };
    try {
      return synchronizer
          .admin()
          .tellingCauses(point.syncId(), wake, () -> await(point, patience, progress));
    } finally {
      synchronized (waiting) {
        waiting.clear();
        Thread.interrupted();
      }
    }
  }

  /** Waits for the end of a generation; returns empty after an interrupt, too. */
  private Optional<SyncResult> await(
      SyncStatus point, Duration patience, ToolCall.Progress progress) {
    long start = System.nanoTime();
    Duration waited = Duration.ZERO;
    try {
      while (true) {
        Duration rest = patience.minus(waited);
        Duration next = rest.compareTo(progressInterval) < 0 ? rest : progressInterval;
        Optional<SyncResult> result =
            synchronizer.awaitSyncPoint(
                point.syncId(),
                point.generation(),
                next.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : next);
        waited = Duration.ofNanos(System.nanoTime() - start);
        if (result.isPresent() || waited.compareTo(patience) >= 0) {
          return result;
        }
        progress.report(waited, MeetAnswer.waiting(synchronizer.getSyncStatus(point.syncId())));
      }
    } catch (InterruptedException e) {
      // There is a cause, or the client has cancelled the call, or closes this process. The arrival
      // stays.
      return Optional.empty();
    }
  }

  private boolean hasNews(SyncStatus point, String agent) {
    return CauseLines.urgent(synchronizer.diagnoseSyncIssues(point.syncId()))
        .filter(cause -> isNews(cause, point, agent))
        .isPresent();
  }

  /** Returns true once for each cause that does not pass by itself, as a prompt does. */
  private boolean isNews(Cause cause, SyncStatus point, String agent) {
    return cause.severity() == Severity.ERROR
        && cause.kind() != CauseKind.NEEDS_PERSON
        && told.add(
            List.of(agent, point.syncId(), point.generation(), cause.kind(), cause.agents()));
  }

  private MeetAnswer answer(SyncStatus arrived, Optional<SyncResult> result) {
    if (result.isPresent()) {
      return new MeetAnswer(arrived, result, Optional.empty(), now());
    }
    SyncDiagnosis diagnosis = synchronizer.diagnoseSyncIssues(arrived.syncId());
    SyncStatus newest = diagnosis.status();
    if (newest.open() && newest.generation() == arrived.generation()) {
      return new MeetAnswer(newest, result, CauseLines.urgent(diagnosis), now());
    }
    // It has ended since the wait.
    return new MeetAnswer(
        arrived,
        await(arrived.syncId(), arrived.generation(), TIME_TO_READ),
        Optional.empty(),
        now());
  }

  private Instant now() {
    return time.now().wall();
  }
}
