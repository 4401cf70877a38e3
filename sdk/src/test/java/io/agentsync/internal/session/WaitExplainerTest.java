package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.evidence.WaitExplainer.Answer;
import io.agentsync.internal.evidence.WaitExplainer.Wait;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.CauseKind;
import io.agentsync.model.report.Explanation;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An old or partial view of the store may give a vague cause, but never a false one. */
@Timeout(120)
class WaitExplainerTest {

  private final ScriptedStore store = new ScriptedStore();
  private final AgentSynchronizer sync = AgentSynchronizer.open(store.plain().location());

  /** Like a large store, this one does not show that it has changed, so the view gets old. */
  private final JournalStore seeminglyQuiet =
      TestProcess.proxy(
          JournalStore.class,
          (self, method, arguments) ->
              method.getName().equals("version")
                  ? OptionalLong.of(1)
                  : Proxy.getInvocationHandler(store.scripted()).invoke(self, method, arguments));

  private final WaitExplainer explainer =
      new WaitExplainer(seeminglyQuiet, SystemTime.INSTANCE, (_, _) -> false);

  @AfterEach
  void close() {
    explainer.close();
    sync.close();
  }

  @Test
  void sp22_anOldViewDoesNotSayThatAKnownAgentNeverStarted() {
    takeView();
    arrive("q", "b", "a");
    arrive("p", "a", "b");

    assertThat(news("p").ofFailure()).isEmpty();
    assertThat(causeOfEnd("p")).hasValue(CauseKind.DEADLOCK);
  }

  @Test
  void sp22_aWaitThatHasEndedSinceTheViewIsNoPartOfADeadlock() {
    arrive("q", "b", "a");
    takeView();
    arrive("q", "a", "b");
    arrive("p", "a", "b");

    Answer answer = news("p");

    assertThat(answer.news()).isEmpty();
    assertThat(answer.ofFailure().map(RootCause::kind))
        .isNotEqualTo(Optional.of(CauseKind.DEADLOCK));
  }

  @Test
  void sp22_anAgentThatHasAppearedSinceTheViewIsNoTypo() {
    arrive("q", "Critic");
    takeView();
    arrive("r", "critic");
    arrive("p", "a", "critic");

    assertThat(news("p").news()).isEmpty();
  }

  @Test
  void sp22_aRealTypoIsReportedInSpiteOfAnOldView() {
    arrive("q", "Critic");
    takeView();
    arrive("p", "a", "critic");

    assertThat(news("p").news())
        .extracting(Explanation::kind)
        .containsExactly(CauseKind.MISSPELT_AGENT);
  }

  @Test
  void sp22_aCauseThatIsKnownAlreadyCostsNoNewView() {
    sync.agent("b").join().close();
    arrive("p", "a", "b");
    Set<String> told = news("p").keys();
    takeView();
    int lists = store.calls("list");

    assertThat(explainer.askForNews(waitAt("p"), told).join().news())
        .extracting(Explanation::kind)
        .containsExactly(CauseKind.LEFT);
    assertThat(store.calls("list")).isEqualTo(lists);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void sp22_anAgentThatArrivesAndLeavesDuringTheSearchIsNotReported(int journalsOpened) {
    arrive("p", "a", "b");
    store.before(
        "open",
        journalsOpened,
        () -> {
          sync.agent("b").join().close();
          arrive("p", "b", "a");
        });

    assertThat(news("p").news()).isEmpty();
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void sp22_anAgentThatIsKnownOnlyOutsideTheViewWasNotNeverSeen() {
    fill(300);
    arrive("z", "b");
    arrive("p", "a", "b");

    assertThat(causeOfEnd("p")).hasValue(CauseKind.DEADLINE_PASSED);
  }

  @Test
  void sp22_anUnknownAgentIsFoundAmongMoreSyncPointsThanTheViewHas() {
    fill(300);
    arrive("p", "a", "b");

    assertThat(causeOfEnd("p")).hasValue(CauseKind.NEVER_STARTED);
  }

  @Test
  void sp22_amongTooManySyncPointsToSearch_noAgentCountsAsNeverSeen() {
    fill(2_000);
    arrive("z", "b");
    arrive("p", "a", "b");

    assertThat(causeOfEnd("p")).isEmpty();
  }

  /** Lets the explainer read the store as it is now, for another wait. */
  private void takeView() {
    arrive("earlier", "x", "y");
    causeOfEnd("earlier");
  }

  private void fill(int syncPoints) {
    for (int i = 0; i < syncPoints; i++) {
      arrive("done" + i, "x");
    }
  }

  private void arrive(String point, String agent, String... others) {
    Set<String> team = others.length == 0 ? Set.of(agent) : Set.of(others);
    var _ = sync.joinOrCreateSyncPoint(point, agent, team, Duration.ofMinutes(10));
  }

  private Answer news(String point) {
    return explainer.askForNews(waitAt(point), Set.of()).join();
  }

  private Optional<CauseKind> causeOfEnd(String point) {
    return explainer
        .askAboutEnd(waitAt(point), Instant.now().plusSeconds(600), Duration.ZERO)
        .join()
        .ofFailure()
        .map(RootCause::kind);
  }

  private Wait waitAt(String point) {
    JournalName name = TestProcess.POINT.space().journal(point);
    return Wait.of(
        name,
        new SyncPointReader(store.plain()).read(name).orElseThrow().state().open().orElseThrow());
  }
}
