package io.agentsync.internal.directory;

import io.agentsync.internal.engine.QueuedNotifier;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects changes by checking the lengths of the awaited journals, on platforms where watching
 * files is slow. It has no thread, so it checks only while a thread is in {@link #await}.
 *
 * <p>A process that has a socket checks the lengths too. A process without one, in a sandbox for
 * example, usually cannot connect to other sockets either, so only its appends can wake the others.
 */
final class PollingNotifier implements Notifier {

  /** Short enough that people do not notice the delay, at ten system calls a second per journal. */
  static final Duration INTERVAL = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(PollingNotifier.class);

  private final DirectoryLayout layout;
  private final Notifier socket;
  private final Supplier<Collection<JournalName>> awaited;
  private final Set<Space> spaces = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean woken = new AtomicBoolean();
  private Map<JournalName, Long> lengths = Map.of();
  private long nextCheck = System.nanoTime();

  /**
   * Creates a notifier.
   *
   * @param socket the session's socket, if it has one
   * @param awaited if empty, every journal of the watched spaces counts as awaited
   */
  PollingNotifier(
      DirectoryLayout layout,
      Optional<Notifier> socket,
      Optional<Supplier<Collection<JournalName>>> awaited) {
    this.layout = layout;
    this.socket = socket.orElseGet(NoSocket::new);
    this.awaited = awaited.orElse(this::allWatched);
  }

  @Override
  public void notifySessions(Set<String> sessions, JournalName journal) {
    socket.notifySessions(sessions, journal);
  }

  @Override
  public void watch(Space space) {
    spaces.add(space);
  }

  @Override
  public void unwatch(Space space) {
    spaces.remove(space);
  }

  @Override
  public Set<JournalName> await(Duration maxWait) {
    boolean interruptedBefore = Thread.currentThread().isInterrupted();
    long now = System.nanoTime();
    long end = now + maxWait.toNanos();
    while (true) {
      long pause = Math.max(0, Math.min(end - now, nextCheck - now));
      Set<JournalName> changed = new HashSet<>(socket.await(Duration.ofNanos(pause)));
      now = System.nanoTime();
      if (now - nextCheck >= 0) {
        check(changed);
        now = System.nanoTime();
        nextCheck = now + INTERVAL.toNanos();
      }
      boolean interrupted = !interruptedBefore && Thread.currentThread().isInterrupted();
      if (woken.getAndSet(false) || interrupted || !changed.isEmpty() || now - end >= 0) {
        return changed;
      }
    }
  }

  /** Reports a journal that is new here too, since it may have grown after its caller read it. */
  private void check(Set<JournalName> changed) {
    Map<JournalName, Long> found = new HashMap<>();
    for (JournalName journal : awaited.get()) {
      long length = length(journal);
      found.put(journal, length);
      if (length != lengths.getOrDefault(journal, 0L)) {
        changed.add(journal);
      }
    }
    lengths = found;
  }

  private long length(JournalName journal) {
    try {
      return layout.journal(journal).toFile().length();
    } catch (StoreException e) {
      // The call reports the problem when it reads the journal.
      LOG.debug("The length of {} cannot be checked.", journal, e);
      return 0;
    }
  }

  private Collection<JournalName> allWatched() {
    return spaces.stream().flatMap(space -> journals(space).stream()).toList();
  }

  private List<JournalName> journals(Space space) {
    try {
      return StateFiles.list(layout.space(space)).stream()
          .flatMap(file -> DirectoryLayout.journalIn(space, file).stream())
          .toList();
    } catch (StoreException e) {
      LOG.debug("The journals in {} cannot be listed.", space, e);
      return List.of();
    }
  }

  @Override
  public void wake() {
    woken.set(true);
    socket.wake();
  }

  @Override
  public void close() {
    socket.close();
  }

  /** Only waits and wakes. */
  private static final class NoSocket extends QueuedNotifier {

    @Override
    public void notifySessions(Set<String> sessions, JournalName journal) {
      // The append itself notifies the others.
    }

    @Override
    public void close() {
      // Nothing is open.
    }
  }
}
