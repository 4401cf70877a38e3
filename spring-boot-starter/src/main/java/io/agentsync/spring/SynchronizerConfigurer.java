package io.agentsync.spring;

import io.agentsync.SyncListener;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.WaitObserver;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.CompositeTaskDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects a synchronizer to the application's beans. The starter applies it to its own
 * synchronizer. If you define one yourself, inject this bean and pass it the builder:
 *
 * <pre>{@code
 * configurer.configure(AgentSynchronizer.builder()).store("memory://archive").build()
 * }</pre>
 */
public final class SynchronizerConfigurer {

  private final BeanFactory beans;
  private final ApplicationMapper mapper;

  SynchronizerConfigurer(BeanFactory beans, ApplicationMapper mapper) {
    this.beans = beans;
    this.mapper = mapper;
  }

  /**
   * Adds the {@link SyncListener} and {@link WaitObserver} beans and the application's result
   * mapper, and makes workers inherit the current trace and the context of the {@link
   * TaskDecorator} beans. It does not set the store, the job or any timeout.
   *
   * @return the same builder
   */
  public SynchronizerBuilder configure(SynchronizerBuilder builder) {
    beans.getBeanProvider(SyncListener.class).orderedStream().forEach(builder::listener);
    beans.getBeanProvider(WaitObserver.class).orderedStream().forEach(builder::observer);
    mapper.configure(builder);
    // An observation's scope changes the current span, so the span has to be set inside it.
    if (ClassUtils.isPresent("io.micrometer.observation.ObservationRegistry", loader())) {
      builder.workerDecorator(new InheritedObservation(beans)::decorate);
    }
    if (ClassUtils.isPresent("io.micrometer.tracing.Tracer", loader())) {
      builder.workerDecorator(new InheritedSpan(beans)::decorate);
    }
    Supplier<TaskDecorator> decorators = SingletonSupplier.of(this::taskDecorators);
    return builder.workerDecorator(worker -> decorators.get().decorate(worker));
  }

  /** These are looked up late, because they may depend on the synchronizer. */
  private TaskDecorator taskDecorators() {
    return new CompositeTaskDecorator(
        beans.getBeanProvider(TaskDecorator.class).orderedStream().toList());
  }

  private static ClassLoader loader() {
    return SynchronizerConfigurer.class.getClassLoader();
  }
}
