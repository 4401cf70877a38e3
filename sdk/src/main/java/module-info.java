/**
 * Sync points for agents in any number of processes.
 *
 * <p>Start with {@link io.agentsync.AgentSynchronizer}.
 */
@SuppressWarnings("module") // The tool is a single jar, without a descriptor of its own.
module io.agentsync {
  requires static transitive org.jspecify;
  requires org.slf4j;
  requires tools.jackson.core;
  requires tools.jackson.databind;

  exports io.agentsync;
  exports io.agentsync.journal;
  exports io.agentsync.model;
  exports io.agentsync.admin to
      io.agentsync.cli;
  exports io.agentsync.model.text to
      io.agentsync.cli;

  // Engines shares the same with engines on the class path.
  exports io.agentsync.internal.engine to
      agent.sync.postgresql,
      agent.sync.zookeeper;
  exports io.agentsync.internal.machine to
      agent.sync.postgresql,
      agent.sync.zookeeper;
  exports io.agentsync.internal.thread to
      agent.sync.postgresql,
      agent.sync.zookeeper;

  uses io.agentsync.journal.JournalEngine;

  provides io.agentsync.journal.JournalEngine with
      io.agentsync.internal.directory.DirectoryEngine,
      io.agentsync.internal.memory.MemoryEngine;
}
