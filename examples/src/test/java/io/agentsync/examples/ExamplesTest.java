package io.agentsync.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every example and checks its output. */
class ExamplesTest {

  @TempDir private Path directory;
  private Path store;
  private Programs programs;

  @BeforeEach
  void begin() {
    store = directory.resolve("store");
    programs = new Programs(directory);
  }

  @AfterEach
  void end() {
    programs.close();
  }

  private List<String> run(Class<?> example) throws Exception {
    return programs.start(example, store).ended(0).lines().toList();
  }

  @Test
  void registryTour() throws Exception {
    assertThat(run(RegistryTour.class))
        .containsExactly(
            "archivist (archives old pages): INACTIVE, ALIVE",
            "crawler (fetches pages): ACTIVE, ALIVE, fetching example.org",
            "indexer (builds the index): ACTIVE, ALIVE",
            "active: [crawler, indexer]",
            "can report: [crawler, indexer]",
            "3 agents, 1 of them inactive",
            "removed after a day without a heartbeat: 0",
            "still registered: 0");
  }

  @Test
  void barrierPattern() throws Exception {
    assertThat(run(BarrierPattern.class))
        .hasSize(3)
        .containsOnly("all agents have finished: [agent1, agent2, agent3]");
  }

  @Test
  void phasesPattern() throws Exception {
    List<String> said = run(PhasesPattern.class);
    for (int phase = 0; phase < 3; phase++) {
      String name = List.of("load", "transform", "publish").get(phase);
      assertThat(said.subList(3 * phase, 3 * phase + 3))
          .containsExactlyInAnyOrder(name + ": agent1", name + ": agent2", name + ": agent3");
    }
    assertThat(said).hasSize(10).endsWith("all phases are complete");
  }

  @Test
  void subsetPattern() throws Exception {
    assertThat(run(SubsetPattern.class))
        .containsExactlyInAnyOrder(
            "writer1 has passed schema_ready",
            "writer2 has passed schema_ready",
            "writer1 has passed all_done",
            "writer2 has passed all_done",
            "reader1 has passed all_done",
            "reader2 has passed all_done");
  }

  @Tag("full-size-only")
  @Test
  void researchSupervisorReportsTheResultsTheExceptionAndTheEvidence() throws Exception {
    assertThat(run(ResearchSupervisor.class))
        .filteredOn(line -> !isWarning(line))
        .containsSequence(
            "Results:",
            "  solar: Finding[topic=solar, sources=5]",
            "  tides: Finding[topic=tides, sources=5]",
            "  wind: Finding[topic=wind, sources=4]",
            "Failures:",
            "  coal: FAILED: threw java.io.IOException: the search quota is used up")
        .last()
        .asString()
        .startsWith("  fusion: MISSING: ")
        .contains("researching fusion");
  }

  @Test
  void anyAgentsPatternGivesEachAgentItsOwnShard() throws Exception {
    assertThat(run(AnyAgentsPattern.class))
        .filteredOn(line -> !isWarning(line))
        .map(line -> line.replaceFirst("^pod-\\S+ ", ""))
        .containsExactlyInAnyOrder(
            "takes shard 1 of 3", "takes shard 2 of 3", "takes shard 3 of 3");
  }

  @Test
  void capabilityLookup() throws Exception {
    assertThat(run(CapabilityLookup.class))
        .containsExactlyInAnyOrder(
            "ann finished the review; reviewers: [ann, cid]",
            "cid finished the review; reviewers: [ann, cid]");
  }

  @Test
  void retryingAgent() throws Exception {
    assertThat(run(RetryingAgent.class))
        .anyMatch(line -> isWarning(line) && line.contains("TIMED_OUT") && line.contains("tardy"))
        .filteredOn(line -> !isWarning(line))
        .startsWith("attempt 1: TIMED_OUT, missing [tardy]")
        .last()
        .asString()
        .matches("attempt \\d: COMPLETED, missing \\[]");
  }

  @Test
  void pipeline() throws Exception {
    List<Programs.Program> agents =
        List.of(
            pipelineAgent("processor1"),
            pipelineAgent("processor2"),
            pipelineAgent("collector1"),
            pipelineAgent("collector2"),
            pipelineAgent("storage"));
    for (Programs.Program agent : agents) {
      assertThat(agent.ended(0)).contains("stored COMPLETED");
    }
    assertThat(agents.get(4).said()).contains("storage: the sum of the squares is 338350\n");
  }

  private static boolean isWarning(String line) {
    return line.contains(" WARN ");
  }

  private Programs.Program pipelineAgent(String name) throws Exception {
    return programs.start(PipelineAgent.class, store, name);
  }
}
