package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.codec.NamesInUseCodec;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.NamesInUse;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.SessionState;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the sessions of other processes which names they still hold (J-7). */
record SessionInquiry(JournalStore store, Supplier<StoreSession> own) {

  private static final Logger LOG = LoggerFactory.getLogger(SessionInquiry.class);

  /** An idle process notices the question within two seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** Returns the answers that arrive in time, by session. A session that ends holds nothing. */
  Map<String, NamesInUse> ask(Set<String> sessions) {
    Map<String, NamesInUse> answers = new HashMap<>();
    String question = UUID.randomUUID().toString();
    try {
      try (Journal journal = store.create(NamesInUse.QUESTION)) {
        journal.append(List.of(NamesInUseCodec.encodeQuestion(question)));
        await(question, new HashSet<>(sessions), answers);
      } finally {
        JobJournals.delete(store, List.of(NamesInUse.QUESTION));
      }
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      // A cleanup has to work on a full disk.
      LOG.debug("The running processes could not be asked, so they keep their tombstones.", e);
    }
    return answers;
  }

  private void await(String question, Set<String> silent, Map<String, NamesInUse> answers) {
    long start = System.nanoTime();
    while (!silent.isEmpty() && System.nanoTime() - start < TIMEOUT.toNanos()) {
      if (!store.onOneMachine()) {
        own.get().notifications.notifySessions(Set.copyOf(silent), NamesInUse.QUESTION);
      }
      Threads.pause(PAUSE.toNanos());
      Map<String, SessionState> states = store.readSessions(Set.copyOf(silent));
      for (String session : silent) {
        SessionState state = states.get(session);
        if (state == null || state.info().life() == Life.DEAD) {
          answers.put(session, NamesInUse.of(question, List.of()));
        } else {
          NamesInUse.in(state.notes(), question).ifPresent(it -> answers.put(session, it));
        }
      }
      silent.removeAll(answers.keySet());
    }
  }
}
