package io.agentsync.spring;

import io.agentsync.SynchronizedAgent;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.internal.agent.RegistrationRetries;
import io.agentsync.internal.delivery.FailureLog;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Durations;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Throwables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/**
 * Runs each agent bean on its own thread, from the time the application is ready until it stops. If
 * another process holds an agent's name, as happens in a rolling deployment, that agent waits for
 * the name to be released. It also waits for a store that is down.
 *
 * <p>The agents are stopped only when this bean is destroyed, because the last web requests may
 * still be waiting for them.
 */
final class AgentRunner implements ApplicationListener<ApplicationReadyEvent>, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AgentRunner.class);

  private final List<SynchronizedAgent> agents;
  private final Duration grace;
  private final boolean virtual;
  private final ExecutorService threads;
  private final Map<String, AgentConflictException> refusals = new ConcurrentHashMap<>();
  private final Map<String, String> failures = new ConcurrentHashMap<>();
  private volatile boolean stopping;

  AgentRunner(List<SynchronizedAgent> agents, Duration grace, boolean virtual) {
    this.agents = List.copyOf(agents);
    this.grace = grace;
    this.virtual = virtual;
    this.threads =
        Executors.newCachedThreadPool(
            virtual ? Thread.ofVirtual().factory() : Executors.defaultThreadFactory());
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    // Events from child contexts also arrive here.
    if (!threads.isShutdown()) {
      agents.forEach(agent -> threads.execute(() -> execute(agent)));
      // An application that has nothing else to do ends with its last agent.
      threads.shutdown();
      if (virtual) {
        keepJvmAlive();
      }
    }
  }

  /** Virtual threads are daemons, so the JVM would exit while the agents are still running. */
  private void keepJvmAlive() {
    Thread.ofPlatform().daemon(false).name("agent-sync-keep-alive").start(this::awaitAgents);
  }

  private void awaitAgents() {
    try {
      threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void execute(SynchronizedAgent agent) {
    String name = agent.getName();
    Thread.currentThread().setName(name);
    try {
      agent.waitForName(new Registration(name));
      agent.execute();
    } catch (Throwable failure) {
      if (stopping) {
        LOG.debug("Agent {} was stopped because the application is shutting down.", name, failure);
      } else {
        failures.put(name, failure.toString());
        if (FailureLog.has(failure)) {
          LOG.error("Agent {} failed: {}", name, Throwables.withRoot(failure));
        } else {
          LOG.error("Agent {} failed.", name, failure);
        }
      }
    }
  }

  /** Returns the agents that should be running but are not, each with the reason. */
  Map<String, String> notRunning(SynchronizedAgentRegistry registry) {
    Map<String, String> reasons = new TreeMap<>(failures);
    refusals.forEach((name, refusal) ->
        registry
            .getAgent(name)
            .filter(holder -> holder.registeredAt().equals(refusal.since()))
            .ifPresent(holder -> reasons.put(name, refusal.getMessage())));
    return reasons;
  }

  /** Interrupts the agents, which withdraws their arrivals, and waits until they have ended. */
  @Override
  public void close() throws InterruptedException {
    stopping = true;
    threads.shutdownNow();
    if (!threads.awaitTermination(grace.toNanos(), TimeUnit.NANOSECONDS)) {
      LOG.warn(
          "Some agents are still running {} after being interrupted. Make sure that they respond to interrupts, or raise agent-sync.shutdown-grace.",
          Durations.format(grace));
    }
  }

  /** Reports why an agent is not registered yet. Only the agent's thread calls it. */
  private final class Registration implements RegistrationRetries {
    private final String name;
    private long storeFailures;

    Registration(String name) {
      this.name = name;
    }

    @Override
    public void accept(AgentConflictException refusal) {
      failures.remove(name);
      AgentConflictException last = refusals.put(name, refusal);
      if (last == null || !last.since().equals(refusal.since())) {
        LOG.info("Agent {} is waiting for its name to be released: {}", name, refusal.getMessage());
      }
    }

    /** Logs the 1st, 2nd, 4th, 8th failure, and so on, because an outage may last for hours. */
    @Override
    public void storeFailed(StoreException failure) {
      failures.put(name, failure.toString());
      if (Long.bitCount(++storeFailures) == 1 && !stopping) {
        LOG.warn(
            "Agent {} keeps trying to register, after attempt {} failed: {}",
            name,
            storeFailures,
            failure.getMessage());
      }
    }

    @Override
    public void registered() {
      failures.remove(name);
      if (storeFailures > 0) {
        LOG.info("Agent {} has registered, now that the store is working again.", name);
      }
    }
  }
}
