package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.watch.AgentLives.AgentLife;
import io.agentsync.internal.session.watch.ArrivalsInJob.FailedArrival;
import io.agentsync.internal.session.watch.LostAgentMonitor.Loss;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the agents that are lost in one generation because they have failed earlier in its job
 * (JOB-7). An agent need not be registered to fail or to come back, so this class also reads the
 * job's other sync points, at intervals that double.
 */
final class JobFailures {

  private static final Logger LOG = LoggerFactory.getLogger(JobFailures.class);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final ArrivalsInJob traces;
  private Duration pause = FIRST_PAUSE;
  private @Nullable Moment lastRead;
  private boolean unconfirmed;
  private boolean readable;

  JobFailures(JournalStore store, JournalName point) {
    this.traces = new ArrivalsInJob(store, point);
  }

  /**
   * Returns the loss of an agent whose failure still counts, as far as is known. See {@link
   * #confirm}.
   */
  Optional<Loss> of(String agent, AgentLife life, Duration grace, Moment now) {
    readIfDue(now);
    // A block or command often fails only because its own failed arrival has ended the wait.
    Optional<Loss> loss =
        arrivedFailed(agent, life, grace, now)
            .or(() -> threw(agent, life))
            .or(() -> exited(agent, life, grace, now));
    unconfirmed |= loss.isPresent();
    return loss;
  }

  /**
   * Reads whether the agents that have failed are back. Ask again afterward, before recording a
   * loss.
   */
  void confirm() {
    if (unconfirmed) {
      unconfirmed = false;
      read(() -> {
        traces.readBarriers();
        traces.readGathers();
      });
    }
  }

  private void readIfDue(Moment now) {
    if (lastRead != null) {
      if (lastRead.elapsedUntil(now).compareTo(pause) < 0) {
        return;
      }
      pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
    }
    lastRead = now;
    read(traces::readBarriers);
  }

  private void read(Runnable reading) {
    try {
      reading.run();
      readable = true;
    } catch (StoreException e) {
      // This must not keep the wait from losing a dead agent.
      LOG.debug("The job cannot be read, so no earlier failure counts for now.", e);
      readable = false;
    }
  }

  private boolean counts(String agent, Moment failure) {
    return readable && !traces.isOver(agent, failure);
  }

  private Optional<Loss> arrivedFailed(String agent, AgentLife life, Duration grace, Moment now) {
    FailedArrival failed = traces.lastFailedArrival(agent).orElse(null);
    if (failed == null) {
      return Optional.empty();
    }
    Arrive arrival = failed.arrival();
    // The restart of an unregistered agent cannot be seen, so its failure ends only one generation
    // of each sync point.
    boolean restarted =
        life.last()
            .map(it -> ArrivalsInJob.isAfter(it.since(), arrival.at()))
            .orElseGet(() -> traces.wasLostHere(agent, arrival.at()));
    if (restarted || isRecent(arrival.at(), grace, now) || !counts(agent, arrival.at())) {
      return Optional.empty();
    }
    ArrivedFailed reason =
        new ArrivedFailed(
            failed.generation(),
            arrival.payload().map(StoredPayload::parse).map(Object::toString),
            LastSign.seen(Optional.of(arrival.at().wall()), Optional.of(failed.syncId())));
    return Optional.of(
        new Loss(
            "it arrived at %s with the status FAILED".formatted(failed.syncId()),
            Optional.of(RootCause.of(reason, Set.of(agent)))));
  }

  private Optional<Loss> threw(String agent, AgentLife life) {
    return life.failure().filter(it -> counts(agent, it.at())).map(it -> Loss.ofBlock(agent, it));
  }

  private Optional<Loss> exited(String agent, AgentLife life, Duration grace, Moment now) {
    Registration last = life.last().orElse(null);
    if (last == null
        || last.status() != AgentStatus.ERROR
        || life.state() == AgentLife.State.DEREGISTERED) {
      return Optional.empty();
    }
    Optional<Long> code = last.exitCode();
    // A running agent that reports ERROR may recover.
    boolean ended = life.state() == AgentLife.State.DEAD || code.isPresent();
    Moment at = new Moment(last.reported().at(), Optional.empty(), 0);
    if (!ended || isRecent(at, grace, now) || !counts(agent, at)) {
      return Optional.empty();
    }
    LastSign sign = LastSign.NONE.withStart(last.since().wall()).withTime(at.wall());
    return Optional.of(
        new Loss(
            "its process ended with an error" + last.action().map(" (%s)"::formatted).orElse(""),
            code.map(it ->
                RootCause.of(
                    new Exited(it, sign, Optional.empty(), last.detail()), Set.of(agent)))));
  }

  private static boolean isRecent(Moment failure, Duration grace, Moment now) {
    return failure.elapsedUntil(now).compareTo(grace) < 0;
  }
}
