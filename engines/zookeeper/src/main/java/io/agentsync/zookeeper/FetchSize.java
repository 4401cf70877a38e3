package io.agentsync.zookeeper;

import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.List;
import java.util.Optional;

/**
 * Decides how many record znodes to request before they are known to exist. Requesting a missing
 * znode is cheap, and requesting one too few costs a round trip. But the response must stay small
 * enough for a slow link, so the number also depends on the size of recent records.
 */
final class FetchSize {

  /** Covers one arrival from each process of a large team. */
  private static final int MAX_ZNODES = 64;

  /** How slowly a burst of records, or a large record, is forgotten. */
  private static final double DECAY = 15.0 / 16;

  private double znodes = RecordFetcher.MAX_UNMEASURED;
  private double largest = 1;

  /** Whether the last request got no response, perhaps because the response was too large. */
  private boolean unanswered;

  /** Returns the number for the next request, which counts as unanswered until {@link #found}. */
  int next() {
    int next = unanswered ? 0 : (int) Math.min(znodes, RecordFetcher.PORTION_BYTES / largest);
    unanswered = true;
    return next;
  }

  /** Records the znodes that a read has found. */
  void found(List<Optional<Znode>> found) {
    unanswered = false;
    znodes = Math.min(MAX_ZNODES, Math.max(found.size() + 1 + found.size() / 4, znodes * DECAY));
    for (Optional<Znode> znode : found) {
      largest = Math.max(Math.max(1, largest * DECAY), znode.map(it -> it.data().length).orElse(0));
    }
  }
}
