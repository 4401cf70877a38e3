package io.agentsync.zookeeper;

import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.ErrorResult;
import org.apache.zookeeper.OpResult.GetChildrenResult;
import org.apache.zookeeper.OpResult.GetDataResult;

/**
 * Reads thousands of znodes in one round trip, with pipelined multi-reads. The reads happen in the
 * order in which they were added, and see everything that was committed before {@link #send}.
 */
final class ReadBatch {

  /** With the client's buffer, this allows for 96 KiB per znode. Records need a lower limit. */
  private static final int READS_PER_REQUEST = 512;

  /** A server that can store the largest record accepts requests of this size (jute.maxbuffer). */
  static final int MAX_REQUEST_BYTES = 192 * 1024;

  /** The length of a read in a request, apart from its path. */
  private static final int BYTES_PER_READ = 16;

  /** Other calls queue behind a round trip. This many small znodes take 0.4 s at 10 Mbit/s. */
  private static final int READS_PER_ROUND_TRIP = 4096;

  private final EnsembleClient client;
  private final List<Op> reads = new ArrayList<>();
  private final Map<String, Znode> data = new HashMap<>();
  private final Map<String, List<String>> children = new HashMap<>();
  private final Map<String, Code> refused = new HashMap<>();

  ReadBatch(EnsembleClient client) {
    this.client = client;
  }

  ReadBatch addData(String path) {
    reads.add(Op.getData(path));
    return this;
  }

  ReadBatch addChildren(String path) {
    reads.add(Op.getChildren(path));
    return this;
  }

  /** Sends the reads that have been added since the last call, and fails if any is refused. */
  ReadBatch send() {
    return sendIgnoringRefusals().requireAll();
  }

  /** Like {@link #send}, but treats a znode that this client may not read as missing. */
  ReadBatch sendIgnoringRefusals() {
    return send(READS_PER_REQUEST);
  }

  /** Like {@link #send}, for znodes that can be as large as a record. */
  ReadBatch sendForRecords() {
    return send(Znodes.MAX_READS).requireAll();
  }

  /** Returns a znode that has been read; empty if it does not exist. */
  Optional<Znode> data(String path) {
    return Optional.ofNullable(data.get(path));
  }

  /** Returns the names of the children that have been read; none if the znode does not exist. */
  List<String> children(String path) {
    return children.getOrDefault(path, List.of());
  }

  /** Returns whether a znode existed when its children were read. */
  boolean hasListed(String path) {
    return children.containsKey(path);
  }

  List<String> childPaths(String path) {
    return Znodes.pathsBelow(path, children(path));
  }

  private ReadBatch requireAll() {
    refused.forEach((path, code) -> {
      throw client.failure(path, KeeperException.create(code, path));
    });
    return this;
  }

  private ReadBatch send(int size) {
    for (List<Op> some : Znodes.portions(reads, READS_PER_ROUND_TRIP)) {
      ZnodeRequest<List<List<OpResult>>> all = client.pipeline(requests(some, size));
      try {
        int index = 0;
        for (List<OpResult> results : client.readLatest(all)) {
          for (OpResult result : results) {
            take(some.get(index++).getPath(), result);
          }
        }
      } catch (KeeperException e) {
        throw client.failure(some.get(0).getPath(), e);
      }
    }
    reads.clear();
    return this;
  }

  private List<ZnodeRequest<List<OpResult>>> requests(List<Op> some, int size) {
    int longest = some.stream().mapToInt(read -> read.getPath().length()).max().orElse(0);
    int fitting = Math.max(1, MAX_REQUEST_BYTES / (longest + BYTES_PER_READ));
    return Znodes.portions(some, Math.min(size, fitting)).stream()
        .map(ZnodeRequest::reads)
        .toList();
  }

  private void take(String path, OpResult result) {
    switch (result) {
      case GetDataResult found -> data.put(path, new Znode(found.getData(), found.getStat()));
      case GetChildrenResult found -> children.put(path, found.getChildren());
      case ErrorResult error when error.getErr() != Code.NONODE.intValue() ->
          refused.put(path, Code.get(error.getErr()));
      default -> {}
    }
  }
}
