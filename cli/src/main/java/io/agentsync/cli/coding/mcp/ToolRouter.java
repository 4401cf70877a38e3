package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Names;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Passes each request to the tools of its job. Without a {@code job} argument, that is the server's
 * own job or run.
 */
final class ToolRouter implements AutoCloseable {

  /** Beyond this number, the client leaves the job that it has not used for the longest time. */
  static final int MOST_JOBS = 100;

  private final AgentSynchronizer synchronizer;
  private final TimeSource time;
  private final UnaryOperator<Text> commands;
  private final Duration progressInterval;
  private final ClientProcess client;
  private final Route own;
  private final DroppedOutcomes dropped;

  /** By job ID, the least recently used first. Guarded by itself. */
  private final Map<String, Route> jobs = new LinkedHashMap<>(16, 0.75f, true);

  private record Route(
      AgentSynchronizer view, ClientAgents agents, AgentTools tools, AtomicInteger calls) {}

  /**
   * Creates the router.
   *
   * @param commands adds the store to the commands in a text
   * @param progressInterval the time between progress messages while a call is waiting
   */
  ToolRouter(
      AgentSynchronizer synchronizer,
      TimeSource time,
      UnaryOperator<Text> commands,
      Duration progressInterval) {
    this.synchronizer = synchronizer;
    this.time = time;
    this.commands = commands;
    this.progressInterval = progressInterval;
    this.client = new ClientProcess(() -> agents().forEach(ClientAgents::sendHeartbeats));
    this.own = route(synchronizer);
    this.dropped = new DroppedOutcomes(time);
  }

  /** See {@link AgentTools#call}. */
  ToolAnswer call(ToolCall call) throws McpException {
    ToolArguments arguments = call.arguments();
    DroppedOutcomes.Caller caller = dropped.begin(call);
    Route route;
    try {
      // Unlike a name, an ID is not corrected, because that could merge two jobs.
      route =
          enter(
              arguments.nonBlank("job").map(any -> Names.require("job ID", arguments.text("job"))));
    } catch (AgentSyncException e) {
      return ToolAnswer.failure(arguments.notes() + e.getMessage());
    }
    try {
      return route.tools().call(call, caller);
    } finally {
      route.calls().decrementAndGet();
    }
  }

  /** See {@link AgentTools#answerAboutTask}. */
  JsonFields answerAboutTask(McpMessage request) throws McpException {
    Route route =
        enter(
            McpMessage.text(request.params(), "taskId")
                .flatMap(MeetTask::parse)
                .flatMap(MeetTask::job));
    try {
      return route.tools().answerAboutTask(request);
    } finally {
      route.calls().decrementAndGet();
    }
  }

  /** Records that the client has closed one conversation's connection. */
  void release(String lease) {
    agents().forEach(agents -> agents.release(lease));
  }

  /** Records that the client has closed all connections, unless it has died. */
  @Override
  public synchronized void close() {
    client.stopHeartbeats();
    if (!agents().stream().allMatch(ClientAgents::isEmpty) && client.hasSurvived()) {
      agents().forEach(ClientAgents::releaseAll);
    }
  }

  private Route enter(Optional<String> job) {
    synchronized (jobs) {
      Route route =
          job.isEmpty() || job.equals(InternalAccess.admin(synchronizer).scope().job())
              ? own
              : jobs.computeIfAbsent(
                  job.get(), id -> route(InternalAccess.in(synchronizer, Scope.ofJob(id))));
      route.calls().incrementAndGet();
      for (Iterator<Route> all = jobs.values().iterator();
          jobs.size() > MOST_JOBS && all.hasNext(); ) {
        Route oldest = all.next();
        if (oldest.calls().get() == 0) {
          all.remove();
          oldest.agents().releaseAll();
          oldest.view().close();
        }
      }
      return route;
    }
  }

  private Route route(AgentSynchronizer view) {
    ClientAgents agents = new ClientAgents(view, client.handle());
    return new Route(
        view,
        agents,
        new AgentTools(view, agents, time, commands, progressInterval),
        new AtomicInteger());
  }

  private List<ClientAgents> agents() {
    synchronized (jobs) {
      return Stream.concat(Stream.of(own), jobs.values().stream()).map(Route::agents).toList();
    }
  }
}
