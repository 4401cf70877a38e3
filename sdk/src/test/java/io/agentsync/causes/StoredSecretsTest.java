package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Proposal;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Passes a key to each call that stores an error or a reason, and searches the store's files. */
class StoredSecretsTest {

  private static final String KEY = "madeup".repeat(5);
  private static final String ERROR = "401 for Bearer " + KEY;

  @TempDir Path store;

  interface Call {
    void on(AgentSynchronizer sync) throws Exception;
  }

  static Stream<Named<Call>> calls() {
    return Stream.of(
        named(
            "worker", sync -> assertThatThrownBy(() -> sync.agent("a").deliver("g", me -> ask()))),
        named("block", sync -> assertThatThrownBy(() -> sync.agent("a").call(me -> ask()))),
        named("action", sync -> sync.agent("a").run(me -> me.doing(ERROR))),
        named(
            "failed arrival", sync -> sync.agent("a").run(me -> me.at("p").only("a").fail(ERROR))),
        named(
            "reported failure",
            sync ->
                sync.gathers().fail("g", "a", WorkerFailure.of(WorkerFailure.Kind.FAILED, ERROR))),
        named("status", sync -> registered(sync).updateAgentStatus("a", AgentStatus.ERROR, ERROR)),
        named(
            "proposal",
            sync ->
                registered(sync).propose("a", new Proposal("p", Optional.empty(), 1, "b", ERROR))),
        named("cancellation", StoredSecretsTest::cancel));
  }

  @ParameterizedTest
  @MethodSource("calls")
  void theErrorIsStoredWithoutTheKey(Call call) throws Exception {
    assertThat(storedBy(call)).contains("401 for Bearer ***").doesNotContain("madeup");
  }

  @Test
  void aResultIsNeverAltered() throws Exception {
    assertThat(storedBy(sync -> sync.agent("a").deliver("g", me -> ERROR))).contains(ERROR);
  }

  private static String ask() {
    throw new IllegalStateException("cannot ask the model", new IOException(ERROR));
  }

  private static SynchronizedAgentRegistry registered(AgentSynchronizer sync) {
    sync.registry().registerAgent("a", "writer", List.of());
    return sync.registry();
  }

  private static void cancel(AgentSynchronizer sync) throws InterruptedException {
    try (SyncJob job = sync.job("j")) {
      job.agent("a").deliver("g", me -> "text");
      job.cancel(ERROR);
    }
  }

  private String storedBy(Call call) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      call.on(sync);
    }
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }
}
