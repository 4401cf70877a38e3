package io.agentsync.benchmark;

/** The barrier implementations that can be measured. */
enum PeerKind {
  AGENT_SYNC("agent-sync"),
  AGENT_SYNC_AT_NEW_POINTS("agent-sync"),
  AGENT_SYNC_ON_DISK("agent-sync, durability power"),
  AGENT_SYNC_ON_ZOOKEEPER("agent-sync on ZooKeeper"),
  AGENT_SYNC_ON_DURABLE_ZOOKEEPER("agent-sync on a durable ZooKeeper"),
  AGENT_SYNC_ON_POSTGRESQL("agent-sync on PostgreSQL"),
  REDIS("Redis (Jedis)"),
  CURATOR("Curator on ZooKeeper"),
  DURABLE_CURATOR("Curator on a durable ZooKeeper"),
  CYCLIC_BARRIER("CyclicBarrier"),
  C_BARRIER("barrier in C"),
  POLLING("polling every 100 ms");

  private final String title;

  PeerKind(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
