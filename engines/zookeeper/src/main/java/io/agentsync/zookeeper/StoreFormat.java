package io.agentsync.zookeeper;

import io.agentsync.model.StoreException;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;

/** The znode that makes a namespace a store, and holds the version of its format. */
final class StoreFormat {

  private static final String FORMAT = "format=1";

  private final Znodes znodes;
  private final ZnodePaths paths;
  private volatile boolean created;

  StoreFormat(Znodes znodes, ZnodePaths paths) {
    this.znodes = znodes;
    this.paths = paths;
  }

  /**
   * Returns whether the store has been created.
   *
   * @throws StoreException if this version of agent-sync does not know its format
   */
  boolean exists() {
    Optional<Znode> found = znodes.read(paths.settings());
    found.ifPresent(this::requireKnown);
    return found.isPresent();
  }

  /** Creates the store unless it exists. */
  void create() {
    if (created) {
      return;
    }
    while (!exists()) {
      znodes.createWithParents(paths.sessions());
      znodes.createWithParents(paths.locks());
      write();
    }
    created = true;
  }

  private void write() {
    EnsembleClient client = znodes.client();
    byte[] format = FORMAT.getBytes(StandardCharsets.UTF_8);
    try {
      client.call(
          ZnodeRequest.create(paths.settings(), format, client.acl(), CreateMode.PERSISTENT));
    } catch (NodeExistsException | NoNodeException e) {
      // Another process has created or deleted it: the caller reads it again.
    } catch (KeeperException e) {
      throw client.failure(paths.settings(), e);
    }
  }

  private void requireKnown(Znode settings) {
    String format = new String(settings.data(), StandardCharsets.UTF_8).strip();
    if (!format.equals(FORMAT)) {
      throw new StoreException(
          znodes.client().addressOf(paths.settings()),
          "the store has the format \"%s\", but this release of agent-sync supports only \"%s\". Use the release that created the store, or a different namespace"
              .formatted(format.length() > 40 ? format.substring(0, 40) + "…" : format, FORMAT),
          null);
    }
  }
}
