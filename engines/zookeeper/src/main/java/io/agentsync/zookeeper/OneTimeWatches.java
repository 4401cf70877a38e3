package io.agentsync.zookeeper;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/**
 * Reports each change of the children of a znode through watches that end with their first event.
 * Servers with {@code WatchManagerOptimized} have no others.
 */
final class OneTimeWatches implements Watcher {

  private final EnsembleClient client;
  private final Consumer<String> onChange;

  /** The transaction of the last reported change of each child, by its path. */
  private final Map<String, Long> reported = new ConcurrentHashMap<>();

  /**
   * Prepares to watch.
   *
   * @param onChange gets the path of a child that was created or written
   */
  OneTimeWatches(EnsembleClient client, Consumer<String> onChange) {
    this.client = client;
    this.onChange = onChange;
  }

  /** Watches the children of a znode, and reports those that exist. */
  void watchChildren(String parent) {
    reported.clear();
    findChildren(parent);
  }

  @Override
  public void process(WatchedEvent event) {
    switch (event.getType()) {
      case NodeChildrenChanged -> findChildren(event.getPath());
      case NodeCreated, NodeDataChanged -> watch(event.getPath());
      case NodeDeleted -> reported.remove(event.getPath());
      default -> {}
    }
  }

  private void findChildren(String parent) {
    client.callAsync(
        ZnodeRequest.children(parent, this),
        (names, failure) -> {
          if (failure == null) {
            List<String> children = Znodes.pathsBelow(parent, names);
            children.stream().filter(child -> !reported.containsKey(child)).forEach(this::watch);
          }
        });
  }

  /** Watches a child again, and reports it if it has changed since the last time. */
  private void watch(String child) {
    client.callAsync(
        ZnodeRequest.exists(child, this),
        (stat, failure) -> {
          if (failure == null) {
            Long last = reported.put(child, stat.getMzxid());
            if (last == null || last != stat.getMzxid()) {
              onChange.accept(child);
            }
          }
        });
  }
}
