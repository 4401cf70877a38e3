/**
 * Barriers across processes: agents wait for each other at named sync points.
 *
 * <p>The package {@link io.agentsync} explains the concepts, and {@link
 * io.agentsync.AgentSynchronizer} is the entry point.
 */
@SuppressWarnings("module") // sync-diag is a single jar with no module descriptor.
module io.agentsync {
  requires static java.management;
  requires static jdk.management;
  requires static transitive org.jspecify;
  requires org.slf4j;
  requires tools.jackson.core;
  requires tools.jackson.databind;

  exports io.agentsync;
  exports io.agentsync.journal;
  exports io.agentsync.model;
  exports io.agentsync.admin to
      io.agentsync.cli;
  exports io.agentsync.internal.alert to
      io.agentsync.cli;
  exports io.agentsync.internal.command to
      io.agentsync.cli;
  exports io.agentsync.internal.delivery to
      io.agentsync.cli;
  exports io.agentsync.internal.location to
      io.agentsync.cli;
  exports io.agentsync.internal.origin to
      io.agentsync.cli;
  exports io.agentsync.internal.rerun to
      io.agentsync.cli;
  exports io.agentsync.model.report to
      io.agentsync.cli;
  exports io.agentsync.model.text to
      io.agentsync.cli;

  // The Engines class exports the same packages to engines on the class path.
  exports io.agentsync.internal.engine to
      agent.sync.postgresql,
      agent.sync.zookeeper;
  exports io.agentsync.internal.machine to
      io.agentsync.cli,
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
