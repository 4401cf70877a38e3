package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe in the Javadoc of {@link SynchronizedAgent#setup}. */
class InactiveSetupTest {

  private static final Map<String, List<String>> FOUND_ONCE_READY =
      Map.of("registered", List.of("scorer"), "loading", List.of(), "running", List.of("scorer"));

  @TempDir private Path directory;
  private AgentSynchronizer synchronizer;

  @BeforeEach
  void open() {
    synchronizer =
        AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build();
  }

  @AfterEach
  void close() {
    synchronizer.close();
  }

  @Test
  void theLookupSkipsTheAgentUntilItIsReady() throws Exception {
    assertThat(new Scorer(synchronizer).execute()).isEqualTo(FOUND_ONCE_READY);
  }

  @Test
  void theRecipeAlsoWorksInAJob() throws Exception {
    try (SyncJob job = synchronizer.job("night")) {
      assertThat(new Scorer(job.synchronizer()).execute()).isEqualTo(FOUND_ONCE_READY);
    }
  }

  /** Returns what a lookup has found at each stage. */
  private static final class Scorer extends SynchronizedAgent {
    private final AgentSynchronizer sync;
    private final Map<String, Object> found = new HashMap<>();

    Scorer(AgentSynchronizer sync) {
      super("scorer", sync);
      this.sync = sync;
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Set<String> syncCapabilities() {
      return Set.of("scoring");
    }

    @Override
    protected void setup() {
      lookUp("registered");
      sync.registry().updateAgentStatus(getName(), AgentStatus.INACTIVE, "loading the model");
      loadModel();
      reportDoing("ready");
    }

    private void loadModel() {
      reportAgentProgress();
      lookUp("loading");
    }

    @Override
    protected Map<String, Object> run() {
      lookUp("running");
      return found;
    }

    private void lookUp(String stage) {
      found.put(stage, sync.registry().getAgentsWithSyncCapability("scoring"));
    }
  }
}
