package io.agentsync.internal.session;

import io.agentsync.internal.session.worker.PendingOperation;
import io.agentsync.model.AgentSyncException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records the result of an operation. */
public final class RecordingSink<T> implements PendingOperation.Sink<T> {

  private final Consumer<T> also;
  private @Nullable T result;
  private @Nullable AgentSyncException failure;

  public RecordingSink(Consumer<T> also) {
    this.also = also;
  }

  @Override
  public void done(T told) {
    expectNothing();
    result = told;
    also.accept(told);
  }

  @Override
  public void failed(AgentSyncException told) {
    expectNothing();
    failure = told;
  }

  public boolean waits() {
    return result == null && failure == null;
  }

  boolean succeeded() {
    return result != null;
  }

  public T result() {
    if (failure != null) {
      throw failure;
    }
    if (result == null) {
      throw new AssertionError("still waits");
    }
    return result;
  }

  public AgentSyncException failure() {
    if (failure == null) {
      throw new AssertionError("has not failed, but returned " + result);
    }
    return failure;
  }

  private void expectNothing() {
    if (!waits()) {
      throw new AssertionError("has two results");
    }
  }
}
