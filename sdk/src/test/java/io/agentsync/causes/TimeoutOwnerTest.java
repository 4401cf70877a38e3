package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.Eventually;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What callers are told about a timeout that was not theirs. */
@Timeout(60)
class TimeoutOwnerTest {

  private static final Set<String> TEAM = Set.of("ann", "bob", "cy");
  private static final SyncOptions SHORT = within(Duration.ofSeconds(2));
  private static final SyncOptions LONG = within(Duration.ofMinutes(10));

  private final ManualClock clock = new ManualClock("boot");
  private final AgentSynchronizer sync =
      AgentSynchronizer.builder().store("memory://" + UUID.randomUUID()).time(clock).build();

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void aTeammateIsToldWhoseTimeoutItWas() throws Exception {
    var ann = join("ann", LONG);
    sync.arrive("p", "bob", TEAM, SHORT);

    assertThat(evidence(ann)).endsWith("; p was ended by bob's timeout of 2s");
  }

  @Test
  void theOwnerIsNotTold() throws Exception {
    sync.arrive("p", "ann", TEAM, LONG);

    assertThat(evidence(join("bob", SHORT))).doesNotContain("ended by");
  }

  @Test
  void equalTimeoutsAreNotMentioned() throws Exception {
    sync.arrive("p", "bob", TEAM, SHORT);

    assertThat(evidence(join("ann", SHORT))).doesNotContain("ended by");
  }

  @Test
  void aCallerWithALongerDefaultIsTold() throws Exception {
    sync.arrive("p", "bob", TEAM, SHORT);

    assertThat(evidence(join("ann", SyncOptions.none()))).endsWith("bob's timeout of 2s");
  }

  @Test
  void anOpenerIsNamedAfterItHasWithdrawn() throws Exception {
    sync.arrive("p", "bob", TEAM, SHORT);
    var ann = join("ann", LONG);
    sync.withdraw("p", 1, "bob");

    assertThat(evidence(ann)).endsWith("bob's timeout of 2s");
  }

  @Test
  void aDeclaredTimeoutIsNobodysInALaterGenerationEither() throws Exception {
    sync.createSyncPoint("p", TEAM, SHORT);
    sync.abortSync("p", "to begin another generation");

    assertThat(evidence(join("ann", LONG))).endsWith("its declared timeout of 2s");
  }

  @Test
  void aSecondLeadIsToldOfTheFirstOnesTimeout() throws Exception {
    var _ =
        sync.gathers()
            .gather("g", "ann", String.class)
            .from("w")
            .within(Duration.ofSeconds(2))
            .awaitAsync();
    Eventually.until(() -> sync.gathers().status("g").isPresent());
    var second =
        new FutureTask<>(
            sync.gathers().gather("g", "bob", String.class).from("w").within(Duration.ofMinutes(10))
                ::await);
    Thread.ofVirtual().start(second);
    Eventually.until(() -> sync.gathers().status("g").orElseThrow().leads().size() == 2);
    clock.advance(Duration.ofSeconds(3));

    assertThatThrownBy(second::get)
        .hasMessageContaining("The gather was ended by ann's timeout of 2s.");
  }

  private CompletableFuture<SyncResult> join(String agent, SyncOptions options) {
    var call = sync.joinOrCreateSyncPoint("p", agent, TEAM, options);
    Eventually.until(() -> sync.getSyncStatus("p").arrived().contains(agent));
    return call;
  }

  /** Lets the short timeout pass. */
  private String evidence(CompletableFuture<SyncResult> call) throws InterruptedException {
    clock.advance(Duration.ofSeconds(3));
    sync.awaitSyncPoint("p");
    return call.join().cause().orElseThrow().evidence();
  }

  private static SyncOptions within(Duration timeout) {
    return SyncOptions.builder().timeout(timeout).build();
  }
}
