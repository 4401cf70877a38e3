package io.agentsync.spring;

import io.agentsync.model.Durations;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Binds durations that {@code sync-diag} accepts but Spring does not, such as {@code 1.5h}. Unlike
 * a converter, it leaves the application's own properties alone.
 */
final class DurationBinding extends AbstractBindHandler {

  private static final ConfigurationPropertyName PREFIX =
      ConfigurationPropertyName.of("agent-sync");

  DurationBinding(BindHandler parent) {
    super(parent);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    if (PREFIX.isAncestorOf(name) && target.getType().toClass() == Duration.class) {
      Optional<Duration> duration =
          Durations.parse(context.getBinder().bindOrCreate(name.toString(), String.class));
      if (duration.isPresent()) {
        // Otherwise the property would be reported as unknown.
        return onSuccess(name, target, context, duration.get());
      }
    }
    return super.onFailure(name, target, context, error);
  }
}
