package io.agentsync.zookeeper;

import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.ErrorResult;
import org.apache.zookeeper.OpResult.GetDataResult;

/**
 * The state of a journal, read in one request.
 *
 * @param current the {@code czxid} of the znode that names the current journal; -1 if there is none
 * @param end the number that the next record znode will have; 0 if the journal is gone
 * @param znodes the requested record znodes in their order; empty where one does not exist
 */
record JournalSnapshot(long current, int end, List<Optional<Znode>> znodes) {

  /** There is no current journal, and this one is gone. */
  static final JournalSnapshot GONE = new JournalSnapshot(-1, 0, List.of());

  /**
   * Returns the request for a snapshot.
   *
   * @param currentPath the znode that names the current journal
   * @param journal the znode of this journal
   * @param from the number of the first record znode to read
   * @param to the number behind the last one, which may not exist yet
   */
  static ZnodeRequest<JournalSnapshot> request(
      String currentPath, String journal, int from, int to) {
    List<Op> reads = new ArrayList<>(to - from + 2);
    reads.add(Op.getData(currentPath));
    // Read before the records: all records below the end that it gives existed by then.
    reads.add(Op.getData(journal));
    reads.addAll(readsOf(journal, from, to));
    return ZnodeRequest.reads(reads).map(JournalSnapshot::of);
  }

  private static List<Op> readsOf(String journal, int from, int to) {
    List<Op> reads = new ArrayList<>(to - from);
    for (int number = from; number < to; number++) {
      reads.add(Op.getData(journal + "/" + ZnodePaths.record(number)));
    }
    return reads;
  }

  private static JournalSnapshot of(List<OpResult> results) throws KeeperException {
    List<Optional<Znode>> all = znodesIn(results);
    return new JournalSnapshot(
        all.get(0).map(znode -> znode.stat().getCzxid()).orElse(-1L),
        all.get(1).map(znode -> znode.stat().getCversion()).orElse(0),
        all.subList(2, all.size()));
  }

  private static List<Optional<Znode>> znodesIn(List<OpResult> results) throws KeeperException {
    List<Optional<Znode>> all = new ArrayList<>(results.size());
    for (OpResult result : results) {
      all.add(znodeIn(result));
    }
    return all;
  }

  private static Optional<Znode> znodeIn(OpResult result) throws KeeperException {
    if (result instanceof GetDataResult found) {
      return Optional.of(new Znode(found.getData(), found.getStat()));
    }
    KeeperException.Code error = KeeperException.Code.get(((ErrorResult) result).getErr());
    if (error == KeeperException.Code.NONODE) {
      return Optional.empty();
    }
    throw KeeperException.create(error);
  }
}
