package io.agentsync.internal.sampling;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The IDs of the virtual threads that one agent has started, and that may be running. Nothing lists
 * such threads cheaply, so each is remembered for as long as an object exists that only the thread
 * refers to. This class is thread-safe.
 *
 * @param <T> the type of those objects
 */
final class StartedVirtualThreads<T> {

  private static final class Started extends WeakReference<Object> {
    final long id;

    Started(long id, Object ofThread, ReferenceQueue<Object> ended) {
      super(ofThread, ended);
      this.id = id;
    }
  }

  private final Set<Started> started = new HashSet<>();
  private final ReferenceQueue<Object> ended = new ReferenceQueue<>();

  /** The one object of all the threads that were too many to be told apart. */
  private WeakReference<T> ofCrowd = new WeakReference<>(null);

  synchronized void add(long id, T ofThread) {
    started.add(new Started(id, ofThread, ended));
  }

  /** Returns whether there are as many threads as a dump may have. */
  synchronized boolean isFull() {
    forgetEnded();
    return started.size() >= FullDumps.MOST_THREADS;
  }

  /** Notes a thread without its ID, and returns the object that the thread has to refer to. */
  synchronized T addToCrowd(T fresh) {
    T shared = ofCrowd.get();
    if (shared != null) {
      return shared;
    }
    ofCrowd = new WeakReference<>(fresh);
    return fresh;
  }

  synchronized boolean isEmpty() {
    forgetEnded();
    return started.isEmpty() && ofCrowd.refersTo(null);
  }

  /** Returns the IDs, unless some are not known. */
  synchronized Optional<Set<Long>> ids() {
    forgetEnded();
    if (!ofCrowd.refersTo(null)) {
      return Optional.empty();
    }
    Set<Long> ids = new HashSet<>();
    started.forEach(it -> ids.add(it.id));
    return Optional.of(ids);
  }

  private void forgetEnded() {
    for (Reference<?> gone = ended.poll(); gone != null; gone = ended.poll()) {
      started.remove(gone);
    }
  }
}
