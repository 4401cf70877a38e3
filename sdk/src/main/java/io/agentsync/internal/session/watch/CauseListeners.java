package io.agentsync.internal.session.watch;

import io.agentsync.internal.evidence.SharedNews;
import io.agentsync.journal.JournalName;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listeners for the causes of a session's waits, and how those causes describe the store. This
 * class is thread-safe.
 */
public final class CauseListeners {

  private final CopyOnWriteArrayList<ToldCauses> listeners = new CopyOnWriteArrayList<>();
  private final Set<Scope> resumed = ConcurrentHashMap.newKeySet();
  private final List<JournalName> muted = new CopyOnWriteArrayList<>();
  private final SharedNews news = new SharedNews();
  private volatile @Nullable Supplier<String> storeDescription;

  /** Adds the listeners that are not here yet. */
  public void addAll(List<ToldCauses> more) {
    listeners.addAllAbsent(more);
  }

  public void remove(ToldCauses listener) {
    listeners.remove(listener);
  }

  List<ToldCauses> at(JournalName point) {
    return listeners.stream().filter(each -> each.isAt(point)).toList();
  }

  /** Says whether a job is inside {@code resume}, where a replay is no reason for a warning. */
  public void expectReplays(Scope job, boolean expected) {
    if (expected) {
      resumed.add(job);
    } else {
      resumed.remove(job);
    }
  }

  boolean expectsReplays(Scope scope) {
    return resumed.contains(scope);
  }

  /** Keeps the causes at a sync point out of the log, until the returned action is run. */
  public Runnable mute(JournalName point) {
    muted.add(point);
    return () -> muted.remove(point);
  }

  boolean isMuted(JournalName point) {
    return muted.contains(point);
  }

  /** Returns what the session's waits have logged. */
  public SharedNews news() {
    return news;
  }

  public void describeStoreAs(Supplier<String> description) {
    storeDescription = description;
  }

  @Nullable Supplier<String> storeDescription() {
    return storeDescription;
  }
}
