package io.agentsync.internal.session;

import io.agentsync.model.Cause;
import java.util.List;
import java.util.function.Consumer;

/** Receives the causes of a wait again and again, and passes each on once while it lasts. */
final class ToldCauses implements Consumer<List<Cause>> {

  private final Consumer<Cause> listener;
  private List<String> told = List.of();

  ToldCauses(Consumer<Cause> listener) {
    this.listener = listener;
  }

  @Override
  public synchronized void accept(List<Cause> causes) {
    causes.stream().filter(cause -> !told.contains(cause.message())).forEach(listener);
    told = causes.stream().map(Cause::message).toList();
  }
}
