package io.agentsync.internal.engine;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Notifier;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells a notifier that polls which journals the calls of its session are waiting for. {@link
 * Notifier#watch} names only whole spaces, which may hold any number of journals.
 *
 * <p>Only the directory engine needs this, so it is handed over on the thread that opens the
 * notifier, and is not part of the engines' public interface.
 */
@FunctionalInterface
public interface AwaitedJournals {

  /** Holds the journals while a notifier is being opened. */
  final class Handover {
    private static final ThreadLocal<@Nullable AwaitedJournals> OFFERED = new ThreadLocal<>();

    private Handover() {}
  }

  /** Returns the journals that calls are waiting for at this moment. */
  Collection<JournalName> now();

  /** Opens the notifier of a session, and offers it the awaited journals. */
  static Notifier openNotifier(JournalStore store, Session session, AwaitedJournals awaited) {
    Handover.OFFERED.set(awaited);
    try {
      return store.notifier(session);
    } finally {
      Handover.OFFERED.remove();
    }
  }

  /** Returns what {@link #openNotifier} offers; empty if a notifier is opened in another way. */
  static Optional<AwaitedJournals> offered() {
    return Optional.ofNullable(Handover.OFFERED.get());
  }
}
