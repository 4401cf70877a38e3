package io.agentsync.internal.engine;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A notifier that receives changes from another thread and queues them for {@link #await}. */
public abstract class QueuedNotifier implements Notifier {

  /** Empty for a {@link #wake}. */
  private final BlockingQueue<Optional<JournalName>> changes = new LinkedBlockingQueue<>();

  /** Notes that a journal may have changed. */
  public final void changed(JournalName journal) {
    changes.add(Optional.of(journal));
  }

  @Override
  public void watch(Space space) {
    // The process that changes a journal notifies this session.
  }

  @Override
  public Set<JournalName> await(Duration maxWait) {
    Set<JournalName> journals = new HashSet<>();
    boolean interrupted = Thread.interrupted();
    try {
      Optional<JournalName> next = changes.poll(maxWait.toNanos(), TimeUnit.NANOSECONDS);
      while (next != null) {
        next.ifPresent(journals::add);
        next = changes.poll();
      }
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    return journals;
  }

  @Override
  public void wake() {
    changes.add(Optional.empty());
  }
}
