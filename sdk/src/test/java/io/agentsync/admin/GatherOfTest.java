package io.agentsync.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.report.WaitStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Telling gathers from sync points in reports. */
class GatherOfTest {

  @TempDir Path store;
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.open(store);
    sync.gathers().deliver("findings", "w1", "first");
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void onlyTheGathersOfASurveyAreGathers() throws Exception {
    sync.meet("plain", "a", Set.of("a"));
    sync.inRun("job").gathers().deliver("plain", "w2", "second");

    List<WaitStatus> all = InternalAccess.admin(sync).reports().survey().points();

    assertThat(all).hasSize(3);
    assertThat(all.stream().flatMap(it -> it.gather().stream()))
        .flatMap(GatherStatus::succeeded)
        .containsExactly("w1", "w2");
  }

  @Test
  void aReportKeepsTheGatherAsItWasRead() {
    WaitStatus read = InternalAccess.admin(sync).reports().diagnoseAll().diagnoses().get(0).point();
    sync.gathers().deliver("findings", "w2", "second");
    sync.diagnoseAll();

    assertThat(read.gather().orElseThrow().succeeded()).containsExactly("w1");
  }

  @Tag("full-size-only")
  @Test
  void aSavedSurveyDoesNotTurnAGatherIntoASyncPoint() throws Exception {
    sync.agent("w1")
        .run(me -> {
          me.gather("findings", String.class).expect(1).within(Duration.ofMinutes(1)).await();
          for (int i = 0; i < 1_000; i++) {
            sync.meet("step-" + i, "a", Set.of("a"));
          }
        });
    Map<String, byte[]> saved = new HashMap<>();
    InternalAccess.admin(sync).reports().saveSurveys(name -> new byte[0], saved::put);
    sync.survey();
    assertThat(saved).isNotEmpty();

    try (AgentSynchronizer next = AgentSynchronizer.open(store)) {
      InternalAccess.admin(next).reports().saveSurveys(saved::get, saved::put);
      assertThat(InternalAccess.admin(next).reports().survey().points().get(0).gather())
          .isPresent();
    }
  }
}
