package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.report.JobOutcome;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a job repeats when it is run again inside {@code resume} (JOB-10). */
@Timeout(60)
class ResumeTest extends SyncJobTestBase {

  private static final Duration LIMIT = Duration.ofMinutes(10);

  record Before(String text) {}

  record After(String text, int tokens) {}

  private String failing(Agent me, String input) throws IOException {
    return input.equals("c") ? broken() : echo(me, input);
  }

  /** A fan-out that needs two results, and a summary of them. */
  private String program(List<String> inputs, FanOut.Worker<String, String> worker)
      throws Exception {
    return job.resume(lead -> {
      Gathered<String> found =
          job.fanOut("g", inputs, String.class, worker).atLeast(2).within(LIMIT).await();
      return summary(List.copyOf(found.values().values()));
    });
  }

  private String summary(List<String> findings) throws InterruptedException {
    return job.step(
        "summary", findings, String.class, LIMIT, (me, all) -> echo(me, String.join("+", all)));
  }

  private JobOutcome outcome() {
    return InternalAccess.admin(sync).reports().jobs().since(Instant.EPOCH).jobs().get(0).outcome();
  }

  @Test
  void job10_aSecondRunAfterASuccessRepeatsNothing() throws Exception {
    program(ABC, this::echo);
    ran.clear();

    assertThat(program(ABC, this::echo)).isEqualTo("a+b+c");
    assertThat(ran).isEmpty();
  }

  @Test
  void job10_aFailedGatherRepeatsOnlyWhatIsMissing() throws Exception {
    assertThatThrownBy(() -> program(List.of("a", "c"), this::failing))
        .isInstanceOf(GatherFailedException.class);

    program(List.of("a", "c"), this::echo);

    assertThat(ran).containsExactly("a", "c", "a+c");
    assertThat(outcome()).isEqualTo(JobOutcome.GOOD);
  }

  @Test
  void job10_aPartialGatherIsCompleted_andTheLaterStepRunsAgain() throws Exception {
    assertThat(program(ABC, this::failing)).isEqualTo("a+b");
    ran.clear();

    assertThat(program(ABC, this::echo)).isEqualTo("a+b+c");
    assertThat(ran).containsExactly("c", "a+b+c");
  }

  @Test
  void job10_aFanOutWorksOnlyOnItsNewInputs() throws Exception {
    program(ABC, this::echo);
    ran.clear();

    assertThat(program(List.of("a", "d"), this::echo)).isEqualTo("a+d");
    assertThat(ran).containsExactly("d", "a+d");
  }

  @Test
  void job10_anEarlierInputGetsItsOwnResultBack() throws Exception {
    summary(List.of("a"));
    summary(List.of("b"));

    assertThat(summary(List.of("a"))).isEqualTo("a");
    assertThat(ran).containsExactly("a", "b");
  }

  @Test
  void job10_aGatherThatReachedItsQuorumStaysAsItIs() throws Exception {
    Agent.Task<Gathered<String>, RuntimeException> first =
        lead -> fanOut(this::echo).quorum(1).on(Runnable::run).await();
    job.resume(first);

    assertThat(job.resume(first).result().generation()).isEqualTo(1);
  }

  @Test
  void job10_aGatherThatAnOperatorHasAbortedStaysFailed() {
    job.synchronizer().gathers().deliver("g", "a", "result");
    job.synchronizer().repair("g", new SyncRepair.Abort(Optional.empty()));

    assertThatThrownBy(() -> program(ABC, this::echo)).isInstanceOf(GatherFailedException.class);
    assertThat(ran).isEmpty();
  }

  @Test
  void job10_anInterruptedGatherGetsAWholeTimeoutAgain() throws Exception {
    Future<String> first = oneThread.submit(() -> program(ABC, this::hang));
    started.acquire(3);
    first.cancel(true);
    drain();
    time.advance(LIMIT.multipliedBy(2));

    assertThat(program(ABC, this::echo)).isEqualTo("a+b+c");
    assertThat(status().point().generation()).isEqualTo(1);
  }

  @Test
  void job10_anInterruptedGatherIsReplacedForOtherInputs() throws Exception {
    Future<String> first = oneThread.submit(() -> program(ABC, this::hang));
    started.acquire(3);
    first.cancel(true);
    drain();

    assertThat(program(List.of("d", "e"), this::echo)).isEqualTo("d+e");
    assertThat(outcome()).isEqualTo(JobOutcome.GOOD);
  }

  @Test
  void job10_onlyTheResultsThatNoLongerFitTheirTypeAreRepeated() throws Exception {
    job.resume(lead ->
        job.fanOut(
                "g",
                ABC,
                Object.class,
                (me, it) -> it.equals("a") ? new Before(it) : new After(it, 1))
            .await());
    Agent.Task<Gathered<After>, RuntimeException> deployed =
        lead -> job.fanOut("g", ABC, After.class, (me, it) -> new After(echo(me, it), 7)).await();

    assertThat(job.resume(deployed).value(0)).contains(new After("a", 7));
    job.resume(deployed);
    assertThat(ran).containsExactly("a");
  }

  @Test
  void job10_anExceptionBetweenTheStagesFailsTheJob() {
    assertThatThrownBy(() -> job.resume(lead -> summary(ABC) + broken())).hasMessage("no sources");

    assertThat(outcome()).isEqualTo(JobOutcome.FAILED);
  }

  @Test
  void job05_aCanceledJobIsRefused() throws Exception {
    program(ABC, this::echo);
    job.cancel();

    assertThatThrownBy(() -> program(ABC, this::echo))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("canceled");
  }

  @Test
  void aNestedCallIsRefused() {
    assertThatThrownBy(() -> job.resume(lead -> sync.job("j").resume(inner -> 1)))
        .hasMessageContaining("wait for itself");
  }

  @Test
  void aCallFromOneOfItsOwnWorkersIsRefused() {
    assertThatThrownBy(() -> program(ABC, (me, it) -> job.resume(inner -> it)))
        .hasMessageContaining("wait for itself");
  }

  @Test
  void aStepRefusesAnInputThatItCannotRecognize() {
    Supplier<String> lambda = () -> "a";

    assertThatThrownBy(
            () -> job.step("s", lambda, String.class, LIMIT, (me, it) -> echo(me, it.get())))
        .isInstanceOf(InvalidRequestException.class);
    assertThat(ran).isEmpty();
  }

  @Test
  void withoutResumeAFailedStepKeepsItsOutcome() {
    assertThatThrownBy(() -> job.step("s", "c", String.class, LIMIT, this::failing))
        .isInstanceOf(GatherFailedException.class);

    assertThatThrownBy(() -> job.step("s", "c", String.class, LIMIT, this::echo))
        .hasMessageContaining("no sources");
  }
}
