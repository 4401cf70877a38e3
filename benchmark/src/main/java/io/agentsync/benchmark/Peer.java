package io.agentsync.benchmark;

import io.agentsync.model.Durability;

/** A way for agents to meet, as one process with some of the agents uses it. */
interface Peer {

  /** Where one agent meets all others, again and again; for one thread. */
  interface Barrier {
    /** Arrives, and returns when all agents have arrived. */
    void meet() throws Exception;
  }

  /**
   * Opens a peer.
   *
   * @param address the store, or the port of the server
   */
  static Peer open(PeerKind kind, String address, int agents) throws Exception {
    return switch (kind) {
      case AGENT_SYNC, AGENT_SYNC_ON_ZOOKEEPER ->
          new AgentSyncPeer(address, Durability.PROCESS, false, agents);
      case AGENT_SYNC_AT_NEW_POINTS -> new AgentSyncPeer(address, Durability.PROCESS, true, agents);
      case AGENT_SYNC_ON_DISK, AGENT_SYNC_ON_DURABLE_ZOOKEEPER, AGENT_SYNC_ON_POSTGRESQL ->
          new AgentSyncPeer(address, Durability.POWER, false, agents);
      case REDIS -> new JedisPeer(Integer.parseInt(address), agents);
      case CURATOR, DURABLE_CURATOR -> new CuratorPeer(Integer.parseInt(address), agents);
      case CYCLIC_BARRIER -> new CyclicBarrierPeer(agents);
      case C_BARRIER, POLLING ->
          throw new IllegalArgumentException(kind + " is not a Java program");
    };
  }

  /** Opens the barrier for one agent. Agents are numbered from 0. */
  Barrier barrier(int agent) throws Exception;
}
