package io.agentsync.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.GatherRecord.Evidence;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.internal.syncpoint.JournalTranscript;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Story;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The words in which the records of a gather are explained. */
class GatherStoryTest {

  private static final Moment AT = new Moment(Instant.EPOCH, Optional.empty(), 0);

  @Test
  void everyRecordIsDescribedWithoutItsResult() {
    WorkerFailure failure = WorkerFailure.reported("no data");
    assertThat(
            story(
                new Start("s", "w3", Optional.empty(), false, Task.UNKNOWN, AT),
                result("d1", "w1"),
                lead("l", "w1", "w2", "w3"),
                result("d2", "w9"),
                new Deliver(
                    "d3", "w2", Optional.empty(), 0, Optional.of(StoredFailure.of(failure)), AT),
                new Evidence(
                    "e", "w3", Optional.of(CauseFacts.of(CauseKind.DIED, Set.of("w3"))), AT),
                new Lose("x", 1, "w3", Optional.of("s"), "its process has died", AT),
                new Collect("c", 1, "lead", Optional.empty(), AT),
                result("d4", "w3")))
        .containsExactly(
            "start w3: started its work",
            "deliver w1: delivered a result of 8 bytes",
            "gather lead: began to wait: needs w1, w2, w3 within 30s",
            "deliver w9: unexpected: the lead did not ask for it, but it delivered a result of 8 bytes",
            "deliver w2: delivered a failure (no data)",
            "evidence w3: has no result; the recorded cause is DIED",
            "lose w3: was lost: its process has died",
            "outcome -: ABORTED: w1 succeeded; w2 failed; w3 missing; w9 unexpected; 1 of 3 workers succeeded",
            "collect lead: collected the outcome",
            "deliver w3: late: delivered a result of 8 bytes after the end");
  }

  @Test
  void recordsWithoutAnEffectSayWhy() {
    assertThat(
            story(
                result("d1", "w1"),
                result("d1", "w1"),
                result("d2", "w1"),
                lead("l1", "w1", "w2"),
                lead("l2", "w1"),
                new Lose("x", 1, "w1", Optional.empty(), "gone", AT),
                new Discard("y", "d1", AT),
                new Withdraw("z", 1, "d1", "l1", "lead", AT)))
        .containsExactly(
            "deliver w1: delivered a result of 8 bytes",
            "deliver w1: ignored: repeats an earlier record",
            "deliver w1: ignored: the worker had already delivered a result",
            "gather lead: began to wait: needs w1, w2 within 30s",
            "gather lead: refused: asked for w1, but the first lead asked for w1, w2",
            "lose w1: ignored: the worker was not awaited, or had started again",
            "discard -: ignored: the gather had changed since the cleanup read it",
            "withdraw lead: stopped waiting; the gather stays open",
            "open -: still open, w2 missing; no lead is waiting");
  }

  @Test
  void g09_aDiscardNamesTheCleanup() {
    assertThat(story(result("d", "w1"), new Discard("y", "d", AT)))
        .endsWith(
            "discard -: a cleanup ended the gather, because no lead had collected it",
            "outcome cleanup: ABORTED: w1 succeeded; no lead collected its results");
  }

  @Test
  void aGatherWithoutALeadMissesNoWorker() {
    assertThat(story(new Start("s", "w1", Optional.empty(), false, Task.UNKNOWN, AT)))
        .endsWith("open -: still open, no lead has come yet");
  }

  private static Deliver result(String op, String worker) {
    return new Deliver(op, worker, SyncRecordCodec.payload("w", "secret"), 8, Optional.empty(), AT);
  }

  private static Lead lead(String op, String... workers) {
    GatherPlan plan =
        new GatherPlan(Set.of(workers), workers.length, Optional.empty(), Duration.ofSeconds(30));
    return new Lead(op, "lead", Optional.empty(), plan, AT);
  }

  private static List<String> story(SyncRecord... records) {
    List<JournalTranscript.Line> lines =
        Stream.concat(Stream.of(Head.FIRST), Stream.of(records))
            .<JournalTranscript.Line>map(JournalTranscript.Written::new)
            .toList();
    return JournalExplainer.explain(
            new JournalTranscript("g", lines, true), Scope.NONE, Map.of(), AT)
        .stream()
        .skip(1)
        .map(Story.Line::line)
        .map(line -> "%s %s: %s".formatted(line.what(), line.who().orElse("-"), line.meaning()))
        .toList();
  }
}
