package io.agentsync.cli.runner;

import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.model.TimeSource;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Turns the first signal that would end a batch into an interrupt of the batch's own thread. */
final class BatchSignals implements AutoCloseable {

  private final Thread lead = Thread.currentThread();
  private final SignalWitness witness;
  private final SignalHandlers handlers;
  private final StopSignal first;
  private final AtomicReference<@Nullable Runnable> onFirstTerm = new AtomicReference<>();
  private boolean listening = true;

  BatchSignals(TimeSource time) throws IOException {
    first = new StopSignal(time);
    witness = SignalWitness.answering();
    witness.onSignal(this::received);
    handlers = new SignalHandlers(SignalHandlers.FORWARDED, this::handle);
  }

  /**
   * Lets an action answer the first SIGTERM. One that is sent to the whole process group still ends
   * the batch, because it has reached the commands too.
   */
  void divertFirstTerm(Runnable action) {
    onFirstTerm.set(action);
  }

  private void handle(String signal) {
    Runnable action = onFirstTerm.getAndSet(null);
    if (action != null && signal.equals("TERM") && !anySent()) {
      action.run();
    } else {
      received(signal);
    }
  }

  /** Ends the batch. */
  synchronized void received(String signal) {
    if (listening && first.note(signal)) {
      lead.interrupt();
    }
  }

  /** Returns the signal that has been handled, such as {@code INT}. */
  synchronized Optional<String> first() {
    return first.name();
  }

  /** Returns whether a signal has been sent, even if this process has not handled it yet. */
  boolean anySent() {
    witness.signalSoFar().ifPresent(this::received);
    return first().isPresent();
  }

  /** Like {@link #anySent}, for a command that has ended. */
  boolean haveStopped(Process ended) throws InterruptedException {
    return anySent() || first.hasStopped(ended);
  }

  /** Stops interrupting the batch's thread, which has to be the caller. */
  synchronized void stopListening() {
    listening = false;
    if (first().isPresent()) {
      Thread.interrupted();
    }
  }

  @Override
  public void close() {
    handlers.close();
    witness.close();
  }

  boolean interruptsThisThread() {
    return Thread.currentThread().equals(lead);
  }
}
