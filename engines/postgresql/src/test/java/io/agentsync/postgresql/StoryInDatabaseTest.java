package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The story of a job or run can be read from a database, and from its history. */
@Timeout(60)
class StoryInDatabaseTest {
  private final DistantStore store = new DistantStore(Duration.ZERO);

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @CsvSource({"true,false", "true,true", "false,false", "false,true"})
  void aStoryHasItsResultsAndSteps(boolean isJob, boolean cleanedUp) throws Exception {
    SynchronizerBuilder builder =
        AgentSynchronizer.builder().environment(Map.of()).store(store.location);
    try (AgentSynchronizer job = (isJob ? builder.job("x") : builder.run("x")).build()) {
      job.agent("solar")
          .deliver(
              "findings",
              me -> {
                me.doing("searching");
                return "sunny";
              });
      job.agent("lead").run(me -> me.gather("findings", String.class).from("solar").await());
    }
    if (cleanedUp) {
      store.near().cleanup(CleanupOptions.COMPLETED);
    }
    var admin = InternalAccess.admin(store.far());
    var summary = admin.reports().jobs().since(Instant.EPOCH).jobs().get(0);

    JobStory story = admin.reports().jobs().read(summary.scope());

    assertThat(summary.cleanedUp()).isEqualTo(cleanedUp);
    assertThat(story.outcome()).isEqualTo(JobOutcome.GOOD);
    assertThat(story.problems()).isEmpty();
    assertThat(story.waits().get(0).work().get(0).result()).isPresent();
    assertThat(
            story.agents().stream()
                .flatMap(it -> it.spans().stream())
                .flatMap(it -> it.label().stream()))
        .contains("searching");
  }
}
