package io.agentsync.zookeeper;

import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import java.util.stream.Gatherers;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.KeeperException.NotEmptyException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.ACL;

/**
 * Reads, creates and deletes znodes. Every operation is idempotent, so it can be retried after a
 * lost response.
 *
 * @param guarded whether writes and deletions depend on the caller's {@link HeldLocks}
 */
record Znodes(EnsembleClient client, boolean guarded) {

  Znodes(EnsembleClient client) {
    this(client, false);
  }

  /** How many record znodes one request reads at most. */
  static final int MAX_READS = 128;

  private static final int MAX_DELETES = 200;

  /** How many journals one transaction changes at most. Other calls queue behind it. */
  private static final int MAX_CHANGED = 128;

  /** Generous for all but the path, the data and the ACL. */
  private static final int BYTES_PER_CREATION = 200;

  private static final int BYTES_PER_ACL_ENTRY = 12;

  /** 13 letters and digits that no other process has. */
  private static final String PROCESS =
      Long.toUnsignedString(new SecureRandom().nextLong() | Long.MIN_VALUE, 36);

  private static final AtomicLong TOKENS = new AtomicLong();

  /** Returns a text that is unique among all processes. */
  static String newToken() {
    return PROCESS + Long.toString(TOKENS.incrementAndGet(), 36);
  }

  /** See {@link EnsembleClient#withSharedTimeout}. */
  Znodes withSharedTimeout() {
    return new Znodes(client.withSharedTimeout(), guarded);
  }

  /** Returns a view for removals, whose changes fail if the calling thread has lost a lock. */
  Znodes underLocks() {
    return new Znodes(client, true);
  }

  /** Returns a request that does all changes or none. */
  ZnodeRequest<?> transaction(List<Op> changes) {
    return guarded ? client.locks().guard(changes) : ZnodeRequest.transaction(changes);
  }

  /** Returns a znode; empty if it does not exist. */
  Optional<Znode> read(String path) {
    try {
      return Optional.of(client.readLatest(ZnodeRequest.read(path)));
    } catch (NoNodeException e) {
      return Optional.empty();
    } catch (KeeperException e) {
      throw client.failure(path, e);
    }
  }

  /** Returns the names of the children of a znode; none if it does not exist. */
  List<String> children(String path) {
    try {
      return client.readLatest(ZnodeRequest.children(path));
    } catch (NoNodeException e) {
      return List.of();
    } catch (KeeperException e) {
      throw client.failure(path, e);
    }
  }

  /** Returns the paths of the children of a znode. */
  List<String> childPaths(String path) {
    return pathsBelow(path, children(path));
  }

  static List<String> pathsBelow(String path, Collection<String> names) {
    return names.stream().map(name -> path + "/" + name).toList();
  }

  /** Returns a batch that has read the children of several znodes. */
  ReadBatch childrenOfAll(Collection<String> paths) {
    ReadBatch batch = new ReadBatch(client);
    paths.forEach(batch::addChildren);
    return batch.sendIgnoringRefusals();
  }

  /** Returns the paths of the children of several znodes. */
  List<String> childPathsOfAll(Collection<String> paths) {
    ReadBatch batch = childrenOfAll(paths);
    return paths.stream().flatMap(path -> batch.childPaths(path).stream()).toList();
  }

  /** Returns a batch that has read several znodes. */
  ReadBatch readAll(Collection<String> paths) {
    ReadBatch batch = new ReadBatch(client);
    paths.forEach(batch::addData);
    return batch.sendIgnoringRefusals();
  }

  /** Splits a list into portions that fit into one request. */
  static <T> List<List<T>> portions(List<T> all, int size) {
    return all.stream().gather(Gatherers.windowFixed(size)).toList();
  }

  /** Splits a list into portions that fit into one transaction, given the size of each change. */
  static <T> List<List<T>> transactions(List<T> all, ToIntFunction<T> bytes) {
    int largest = all.stream().mapToInt(bytes).max().orElse(1);
    return portions(all, Math.max(1, Math.min(MAX_CHANGED, ReadBatch.MAX_REQUEST_BYTES / largest)));
  }

  /** Returns at most how long the creation of a znode is in a request, apart from its data. */
  static int creationBytes(String path, List<ACL> acl) {
    int bytes = BYTES_PER_CREATION + length(path);
    for (ACL entry : acl) {
      bytes += BYTES_PER_ACL_ENTRY + length(entry.getId().getScheme() + entry.getId().getId());
    }
    return bytes;
  }

  private static int length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Creates a znode and its parents, as far as they do not exist. */
  void createWithParents(String path) {
    try {
      client.call(ZnodeRequest.create(path, new byte[0], client.acl(path), CreateMode.PERSISTENT));
    } catch (NodeExistsException e) {
      // Another process has created it.
    } catch (NoNodeException e) {
      createWithParents(path.substring(0, path.lastIndexOf('/')));
      createWithParents(path);
    } catch (KeeperException e) {
      throw client.failure(path, e);
    }
  }

  /** Does all changes in one transaction, or none. */
  List<OpResult> change(Op... changes) throws KeeperException {
    return change(List.of(changes));
  }

  List<OpResult> change(List<Op> changes) throws KeeperException {
    return client.call(client.readings().transaction(changes));
  }

  /** Returns the creation of a znode in the namespace, for {@link #change}. */
  Op creation(String path, byte[] data, CreateMode mode) {
    return Op.create(path, data, client.acl(), mode);
  }

  /** Replaces the data of a znode; returns false if it does not exist. */
  boolean write(String path, byte[] data) {
    try {
      client.call(transaction(List.of(Op.setData(path, data, -1))));
      return true;
    } catch (NoNodeException e) {
      return false;
    } catch (KeeperException e) {
      throw client.failure(path, e);
    }
  }

  /** Deletes a znode unless it has children; returns whether it is gone. */
  boolean delete(String path) {
    try {
      client.call(transaction(List.of(Op.delete(path, -1))));
      return true;
    } catch (NoNodeException e) {
      return true;
    } catch (NotEmptyException e) {
      return false;
    } catch (KeeperException e) {
      throw client.failure(path, e);
    }
  }

  /** Deletes znodes in the given order, except those that have children. */
  void deleteEach(List<String> paths) {
    for (List<String> some : portions(paths, MAX_DELETES)) {
      if (!deleteAtomically(some)) {
        some.forEach(this::delete);
      }
    }
  }

  /** Deletes a znode and all below it, also what is created there meanwhile. */
  void deleteRecursively(String path) {
    while (!delete(path)) {
      for (List<String> some : portions(childPaths(path), MAX_DELETES)) {
        if (!deleteAtomically(some)) {
          some.forEach(this::deleteRecursively);
        }
      }
    }
  }

  /** Deletes a few znodes in one transaction. Returns false if that is not possible. */
  boolean deleteAtomically(List<String> paths) {
    if (paths.size() > MAX_DELETES) {
      return false;
    }
    try {
      client.call(transaction(paths.stream().map(path -> Op.delete(path, -1)).toList()));
      return true;
    } catch (NoNodeException | NotEmptyException e) {
      return false;
    } catch (KeeperException e) {
      throw client.failure(paths.get(0), e);
    }
  }
}
