package io.agentsync.zookeeper;

import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.zookeeper.EnsembleClient.UnansweredException;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * Appends records to a journal exactly once, and reads a snapshot in the same round trip. If the
 * connection is lost before the response, the appender searches for its znode's token, and creates
 * the znode again only if the token is missing (J-6).
 *
 * @param journal the path of the journal
 * @param beforeAppend runs before records are sent
 * @param snapshot the request to send behind the records
 */
record JournalAppender(
    EnsembleClient client,
    String journal,
    Runnable beforeAppend,
    ZnodeRequest<JournalSnapshot> snapshot) {

  private static final int MAX_ATTEMPTS = 5;

  /**
   * Appends record znodes one at a time. If they were pipelined, the client could send a later
   * znode on its next connection, where it would overtake one that was lost.
   *
   * @param known how many znodes the journal is known to have; they are not searched for tokens
   * @return the journal after the append
   */
  JournalSnapshot append(List<RecordZnode> znodes, int known) {
    int last = Math.max(0, znodes.size() - 1);
    try {
      for (RecordZnode znode : znodes.subList(0, last)) {
        append(Optional.of(znode), known, ZnodeRequest.exists(journal));
      }
      return append(znodes.stream().skip(last).findFirst(), known, snapshot);
    } catch (NoNodeException e) {
      return JournalSnapshot.GONE;
    } catch (KeeperException e) {
      throw client.failure(journal, e);
    }
  }

  /** Appends a znode, if there is one, and returns the answer to the request behind it. */
  private <T> T append(Optional<RecordZnode> znode, int known, ZnodeRequest<T> behind)
      throws KeeperException {
    Optional<RecordZnode> missing = znode;
    for (int attempt = 1; true; attempt++) {
      beforeAppend.run();
      // Only a sync shows what the server of a lost connection has created.
      ZnodeRequest<T> read = attempt == 1 ? behind : client.readAfter(ZnodeRequest.sync(), behind);
      ZnodeRequest<T> request = missing.map(each -> withCreation(each, read)).orElse(read);
      try {
        return (attempt == 1 ? client : client.withSharedTimeout())
            .callOnce(request, System.nanoTime());
      } catch (UnansweredException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw unanswered(e);
        }
        missing = missing.filter(each -> !exists(each, known, e));
      }
    }
  }

  private <T> ZnodeRequest<T> withCreation(RecordZnode znode, ZnodeRequest<T> read) {
    ZnodeRequest<Stat> creation = client.readings().change(creation(client, journal, znode));
    boolean large = RecordFetcher.isLarge(znode.data());
    return client.readAfter(large ? client.transfer(creation) : creation, read);
  }

  /** Returns the creation of a sequential znode at the end of a journal. */
  static ZnodeRequest<Stat> creation(EnsembleClient client, String journal, RecordZnode znode) {
    return ZnodeRequest.create(
        journal + "/" + ZnodePaths.RECORDS,
        znode.data(),
        client.acl(),
        CreateMode.PERSISTENT_SEQUENTIAL);
  }

  /** Returns the same creation as part of a transaction. */
  static Op asChange(EnsembleClient client, String journal, RecordZnode znode) {
    return Op.create(
        journal + "/" + ZnodePaths.RECORDS,
        znode.data(),
        client.acl(),
        CreateMode.PERSISTENT_SEQUENTIAL);
  }

  /**
   * Sends a transaction once, and returns whether it has taken effect.
   *
   * @param znode what the transaction appends to this journal
   */
  boolean appendAmong(List<Op> changes, RecordZnode znode, int known) {
    beforeAppend.run();
    try {
      client.callOnce(client.transfer(client.readings().transaction(changes)), System.nanoTime());
      return true;
    } catch (UnansweredException e) {
      return exists(znode, known, e);
    } catch (NoNodeException e) {
      return false;
    } catch (KeeperException e) {
      throw client.failure(journal, e);
    }
  }

  /** Returns whether a znode is in the journal after the connection was lost. */
  private boolean exists(RecordZnode znode, int known, UnansweredException loss) {
    try {
      EnsembleClient searching = client.withSharedTimeout();
      // The new server may be a leader that has yet to apply the append.
      searching.catchUp();
      int end = searching.readLatest(ZnodeRequest.exists(journal)).getCversion();
      RecordFetcher fetcher = new RecordFetcher(searching, RecordFetcher.isLarge(znode.data()));
      fetcher.add(journal, known, end);
      boolean found = false;
      int searched = 0;
      while (known + searched < end && !found) {
        List<Optional<Znode>> some = fetcher.take(searched, end - known);
        searched += some.size();
        found =
            some.stream()
                .flatMap(Optional::stream)
                .anyMatch(each -> RecordZnode.tokenIn(each.data()).equals(znode.token()));
      }
      return found;
    } catch (NoNodeException e) {
      return false;
    } catch (KeeperException e) {
      throw client.failure(journal, e);
    } catch (StoreException e) {
      StoreException failure = unanswered(loss);
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private StoreUnreachableException unanswered(UnansweredException cause) {
    return new StoreUnreachableException(
        client.addressOf(journal),
        "the connection was lost during a write, and no server has responded since. The records may or may not have been written. Check that the servers are running and reachable",
        cause);
  }
}
