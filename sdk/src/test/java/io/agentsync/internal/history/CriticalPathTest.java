package io.agentsync.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.JobStory.Member;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.WaitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which agent, step and place a job's time is attributed to. */
class CriticalPathTest {
  private final List<Span> spans = new ArrayList<>();
  private final List<Wait> waits = new ArrayList<>();

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  private void works(String agent, int from, int to) {
    spans.add(Span.unlabeled(agent, Span.Kind.WORK, at(from), at(to)));
  }

  private void waitsFor(String agent, String other, int from, int to) {
    String id = "p" + waits.size();
    SyncStatus status =
        new SyncStatus(
            id,
            Optional.empty(),
            SyncState.SYNCING,
            1,
            Set.of(agent, other),
            Set.of(agent),
            Set.of(other),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Duration.ZERO,
            Duration.ZERO,
            Optional.empty(),
            Optional.empty());
    waits.add(
        new Wait(
            WaitStatus.barrier(status),
            at(from),
            at(to),
            Optional.of(other),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of()));
    spans.add(new Span(agent, Span.Kind.WAIT, Optional.of(id), at(from), at(to), Optional.empty()));
  }

  private List<String> path() {
    List<Member> agents =
        spans.stream().map(it -> new Member(it.agent(), List.of(it), List.of())).toList();
    return new CriticalPath(agents, waits)
        .since(at(0)).stream()
            .map(it -> it.agent() + " " + it.kind() + " " + it.took().toSeconds())
            .toList();
  }

  @Test
  void aWaitLeadsToTheLastWorker_andAQueuedWorkerToTheOneBeforeIt() {
    works("lead", 0, 1);
    waitsFor("lead", "queued", 1, 10);
    works("long", 1, 9);
    works("first", 1, 5);
    works("queued", 5, 10);
    assertThat(path()).containsExactly("lead WORK 1", "first WORK 4", "queued WORK 5");
  }

  @Test
  void anAgentThatNeverCameIsAGap() {
    waitsFor("lead", "absent", 0, 10);
    assertThat(path()).containsExactly("absent GAP 10");
  }

  @Test
  void aDeadlockIsTimeSpentWaiting() {
    waitsFor("a", "b", 0, 10);
    waitsFor("b", "a", 0, 10);
    assertThat(path()).containsExactly("b WAIT 10");
  }

  @Test
  void thePlaceOfAStepIsWhereItWasSampledLongest() {
    works("a", 10, 60);
    List<Sampled> samples =
        List.of(sample(1, "before"), sample(15, "connect"), sample(20, "ask"), sample(55, "parse"));
    assertThat(new AgentLane("a").spans(spans, samples))
        .extracting(Span::place)
        .containsExactly(Optional.of("ask"));
  }

  @Test
  void aThreadWhoseWorkCannotBeMeasuredHasNotStalled() {
    works("a", 10, 60);
    ActivitySample seen = sample(15, "read").sample();
    ActivitySample unmeasured =
        new ActivitySample(
            seen.progressed(),
            false,
            0,
            Duration.ZERO,
            seen.thread(),
            Optional.empty(),
            false,
            false,
            true,
            ExecutingThread.UNKNOWN,
            WaitsFor.NOBODY);
    assertThat(
            new AgentLane("a")
                .spans(spans, List.of(new Sampled(at(0), Sleeps.wallOnly(at(15)), unmeasured))))
        .extracting(Span::stall)
        .containsExactly(Optional.empty());
  }

  private static Sampled sample(int second, String caller) {
    ThreadEvidence thread =
        new ThreadEvidence(
            "main",
            ThreadEvidence.State.WAITING,
            Optional.empty(),
            Optional.of(caller),
            List.of(),
            List.of(),
            Optional.empty(),
            0);
    return new Sampled(
        at(0),
        Sleeps.wallOnly(at(second)),
        new ActivitySample(
            Sleeps.wallOnly(at(0)),
            false,
            0,
            Duration.ZERO,
            Optional.of(thread),
            Optional.empty(),
            false,
            false));
  }
}
