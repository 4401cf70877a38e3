package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;

/** A service with an injected clock, whose requests end as the test says. */
final class ResearchService implements AutoCloseable {
  final ManualTime time = new ManualTime();
  final AgentSynchronizer sync;
  private final Tool tool;
  private int requests;

  /** What each request gets. */
  enum Unit {
    JOB,
    RUN
  }

  ResearchService(String store, Path state) {
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    sync =
        AgentSynchronizer.builder()
            .environment(Map.of())
            .store(store)
            .durability(Durability.PROCESS)
            .time(time)
            .build();
    tool = Tool.in(Map.of("AGENT_SYNC_STORE", store, "XDG_STATE_HOME", state.toString())).by(time);
  }

  Tool.Ran run(String line) {
    return tool.run(line.split(" "));
  }

  void after(Duration pause) {
    time.advance(pause);
  }

  /** Starts a request. They are named task1, task2 and so on. */
  Request next(Unit unit) {
    return request(unit, "task" + ++requests);
  }

  /** Runs a request under {@code resume}. A deployment stops it between its two steps. */
  void isStoppedBetweenSteps(boolean comesAgain) throws Exception {
    String id = "task" + ++requests;
    assertThatThrownBy(() -> program(id, true)).isInstanceOf(InterruptedException.class);
    if (comesAgain) {
      program(id, false);
    }
  }

  private void program(String id, boolean stopped) throws InterruptedException {
    time.advance(Duration.ofSeconds(1));
    Duration limit = Duration.ofMinutes(1);
    try (SyncJob job = sync.job(id)) {
      job.resume(lead -> {
        String plan = job.step("plan", "energy", String.class, limit, (me, it) -> it);
        if (stopped) {
          throw new InterruptedException();
        }
        return job.step("summary", plan, String.class, limit, (me, it) -> it);
      });
    }
  }

  Request request(Unit unit, String id) {
    time.advance(Duration.ofSeconds(1));
    return unit == Unit.JOB
        ? new Request(sync.job(id).synchronizer(), "wind", "lead")
        : new Request(sync.inRun(id), "wind-" + id, "lead-" + id);
  }

  @Override
  public void close() {
    sync.close();
  }

  record Request(AgentSynchronizer view, String worker, String lead) {
    void succeeds() throws Exception {
      try (view) {
        deliver();
        gather();
      }
    }

    void fails(String error) {
      try (view) {
        assertThatThrownBy(() ->
                view.agent(worker)
                    .deliver(
                        "findings",
                        me -> {
                          throw new IOException(error + " (request " + UUID.randomUUID() + ")");
                        }))
            .isInstanceOf(IOException.class);
        assertThatThrownBy(this::gather).isInstanceOf(GatherFailedException.class);
      }
    }

    void losesItsLead() throws Exception {
      try (view) {
        deliver();
        assertThatThrownBy(() ->
                view.agent(lead)
                    .run(me -> {
                      throw new IllegalStateException("planning failed");
                    }))
            .hasMessage("planning failed");
      }
    }

    void isNeverLed() throws Exception {
      try (view) {
        deliver();
      }
    }

    void isCanceled() throws Exception {
      try (view) {
        deliver();
        InternalAccess.admin(view).job().cancelOwn(Optional.of("the user left"));
      }
    }

    void isAbandoned() throws Exception {
      try (view;
          Agent agent = view.agent(lead).join()) {
        deliver();
        Future<?> wait = agent.gather("findings", String.class).from(worker, "other").awaitAsync();
        SituationMaker.until("the lead is waiting", this::isLed);
        wait.cancel(true);
        SituationMaker.until("the lead has left", () -> !isLed());
      }
    }

    private boolean isLed() {
      return !view.gathers().status("findings").orElseThrow().leads().isEmpty();
    }

    private void deliver() throws Exception {
      view.agent(worker).deliver("findings", me -> "text");
    }

    private void gather() throws Exception {
      view.agent(lead).run(me -> me.gather("findings", String.class).from(worker).await());
    }
  }
}
