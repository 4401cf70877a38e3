package io.agentsync.internal.session;

import io.agentsync.internal.follow.NamesInUse;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a cleanup in another process which names this session still holds (J-7). It writes nothing
 * until it is asked.
 */
final class CleanupAnswers {

  private static final Logger LOG = LoggerFactory.getLogger(CleanupAnswers.class);

  private final SessionContext context;
  private final Supplier<Set<JournalName>> held;
  private final IntSupplier newSlot;
  private final ExecutorService thread = Threads.scheduler("agent-sync-cleanups");
  private final AtomicBoolean planned = new AtomicBoolean();

  /** Belongs to the thread. Each answer replaces the last one. */
  private final List<Integer> slots = new ArrayList<>();

  private volatile String answered = "";

  CleanupAnswers(SessionContext context, Supplier<Set<JournalName>> held, IntSupplier newSlot) {
    this.context = context;
    this.held = held;
    this.newSlot = newSlot;
  }

  /** Checks for a question on one machine, where that is cheap and a process may have no socket. */
  void poll() {
    try {
      if (context.store().onOneMachine() && newQuestion().isPresent()) {
        planAnswer();
      }
    } catch (StoreException e) {
      LOG.debug("The question of a cleanup could not be read.", e);
    }
  }

  /** Answers on a thread that no wait depends on. */
  void planAnswer() {
    if (!planned.getAndSet(true)) {
      thread.execute(this::answer);
    }
  }

  private Optional<String> newQuestion() {
    return NamesInUse.question(context.store()).filter(it -> !it.equals(answered));
  }

  private void answer() {
    planned.set(false);
    try {
      // In this order: a call that begins after the question has seen the removals that it is
      // about.
      Optional<String> question = newQuestion();
      if (question.isPresent()) {
        write(NamesInUse.of(question.get(), held.get()));
        answered = question.get();
      }
    } catch (StoreException e) {
      LOG.debug("A cleanup could not be answered, so it keeps its tombstones.", e);
    }
  }

  private void write(NamesInUse answer) {
    List<byte[]> parts = answer.notes();
    while (slots.size() < parts.size()) {
      slots.add(newSlot.getAsInt());
    }
    SortedMap<Integer, byte[]> notes = new TreeMap<>();
    for (int i = 0; i < slots.size(); i++) {
      notes.put(slots.get(i), i < parts.size() ? parts.get(i) : new byte[0]);
    }
    context.session().note(notes.headMap(Session.MAX_NOTES));
  }

  void stop() {
    thread.shutdown();
  }
}
