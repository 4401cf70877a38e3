package io.agentsync.benchmark;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.retry.RetryOneTime;
import org.jspecify.annotations.Nullable;

/**
 * Agents enter and leave Curator's double barrier on ZooKeeper.
 *
 * <p>They leave a barrier when they have entered the next one. Otherwise an agent that has not yet
 * seen that all have entered may find that some have left, and waits forever.
 */
final class CuratorPeer implements Peer {

  /** No agent can be that many rounds ahead of another, so paths can be used again. */
  private static final int PATHS = 4;

  private static final int RETRY_MILLIS = 1000;

  private final CuratorFramework client;
  private final int agents;

  CuratorPeer(int port, int agents) throws InterruptedException {
    this.agents = agents;
    client = CuratorFrameworkFactory.newClient("127.0.0.1:" + port, new RetryOneTime(RETRY_MILLIS));
    client.start();
    client.blockUntilConnected();
  }

  @Override
  public Barrier barrier(int agent) {
    return new Barrier() {
      private int round;
      private @Nullable DistributedDoubleBarrier last;

      @Override
      public void meet() throws Exception {
        DistributedDoubleBarrier next =
            new DistributedDoubleBarrier(client, "/barrier/" + round++ % PATHS, agents);
        next.enter();
        if (last != null) {
          last.leave();
        }
        last = next;
      }
    };
  }
}
