package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an engine carries the evidence of what agents are doing. */
public interface ActivityContract extends StoreOfTest {

  /** A sample reaches other processes, and is still there when its writer has gone. */
  @Test
  default void aSampleReachesOthersAndOutlivesItsWriter() {
    try (AgentSynchronizer reader = synchronizer()) {
      try (SampleWriter writer = new SampleWriter(location(), "a")) {
        writer.write("worker");
        assertThat(reader.registry().activity("a").flatMap(AgentActivity::thread))
            .hasValue(SampleWriter.thread("worker"));
      }
      assertThat(reader.registry().activity("a").flatMap(AgentActivity::thread))
          .hasValue(SampleWriter.thread("worker"));
    }
  }

  /** The store does not grow while an agent stays in the same state. */
  @Test
  default void anUnchangedSampleIsNotWrittenAgain() {
    try (SampleWriter writer = new SampleWriter(location(), "a")) {
      List.of("one", "one", "two", "two", "two").forEach(writer::write);

      assertThat(ActivityJournals.read(StoreView.of(writer.store()), Scope.NONE, "a")).hasSize(2);
    }
  }

  /** A long journal is rotated without losing the latest sample, and leaves no history. */
  @Test
  default void aLongActivityJournalIsRotatedAndLeavesNoHistory() {
    try (SampleWriter writer = new SampleWriter(location(), "a");
        AgentSynchronizer reader = synchronizer()) {
      String last = writer.writeUntilRotated();

      assertThat(reader.registry().activity("a").flatMap(AgentActivity::thread))
          .hasValue(SampleWriter.thread(last));
      assertThat(writer.store().archived(ActivityJournals.SPACE)).isEmpty();
    }
  }

  /** A cleanup that removes an agent leaves nothing of its activity. */
  @Test
  default void aCleanupRemovesTheActivityWithTheAgent() {
    try (SampleWriter writer = new SampleWriter(location(), "a");
        AgentSynchronizer operator = synchronizer()) {
      writer.writeUntilRotated();
      writer.write("worker");
      operator.registry().deregisterAgent("a");

      assertThat(operator.registry().cleanupStaleAgents(Duration.ZERO)).isOne();

      JournalStore store = writer.store();
      assertThat(ActivityJournals.agents(StoreView.of(store), Scope.NONE)).isEmpty();
      assertThat(store.archived(ActivityJournals.SPACE)).isEmpty();
    }
  }
}
