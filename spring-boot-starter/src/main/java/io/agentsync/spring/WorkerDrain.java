package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import java.util.function.ObjIntConsumer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Lets the running workers of background jobs deliver when the application is closed. That happens
 * after the last web request, but before Spring stops its executors and destroys the beans that the
 * workers use.
 */
final class WorkerDrain implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {

  /** The web server stops in the two phases that are 1024 and 2048 below the default. */
  private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  /** The phase in which Spring stops its executors from version 6.2 on. */
  private static final int PHASE_OF_EXECUTORS = SmartLifecycle.DEFAULT_PHASE / 2;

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
      stopExecutorsAfterDrain();
    }
  }

  /**
   * By default, Spring 6.1 stops its executors before anything else, and waits for their tasks. A
   * job on such an executor would keep starting workers all that time. The drain cannot come
   * earlier instead, because it would refuse the workers of open requests.
   */
  private void stopExecutorsAfterDrain() {
    if (new ThreadPoolTaskExecutor().getPhase() != DEFAULT_PHASE) {
      return;
    }
    postpone(ExecutorConfigurationSupport.class, ExecutorConfigurationSupport::setPhase);
    postpone(SimpleAsyncTaskScheduler.class, SimpleAsyncTaskScheduler::setPhase);
  }

  private <T extends Phased> void postpone(Class<T> type, ObjIntConsumer<T> setPhase) {
    for (T executor : context.getBeansOfType(type, false, false).values()) {
      if (executor.getPhase() == DEFAULT_PHASE) {
        setPhase.accept(executor, PHASE_OF_EXECUTORS);
      }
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
      synchronizer.admin().localAgents().drainWorkers();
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
