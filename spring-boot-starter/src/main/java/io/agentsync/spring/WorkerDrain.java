package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Lets the running workers of background jobs deliver when the application is closed. That happens
 * after the last web request, but before Spring stops its executors and destroys the beans that the
 * workers use.
 */
final class WorkerDrain implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {

  /** The web server stops in the two phases that are 1024 and 2048 below the default. */
  private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final ApplicationContext context;
  private final AgentSynchronizer synchronizer;
  private volatile boolean running;
  private volatile boolean closing;

  WorkerDrain(ApplicationContext context, AgentSynchronizer synchronizer) {
    this.context = context;
    this.synchronizer = synchronizer;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    // Events from child contexts also arrive here.
    if (context.equals(event.getApplicationContext())) {
      closing = true;
    }
  }

  @Override
  public void start() {
    running = true;
  }

  /** A context that is only stopped or paused may be started again, but a drain is final. */
  @Override
  public void stop() {
    running = false;
    if (closing) {
      InternalAccess.drainWorkers(synchronizer);
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
