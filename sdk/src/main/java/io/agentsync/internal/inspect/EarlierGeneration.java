package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.JournalHistory;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.WaitDiagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Diagnoses a generation that is no longer the newest, from the journals of its sync point. */
record EarlierGeneration(
    StoreView store, TimeSource time, JournalName point, long number, Audience audience) {

  /**
   * Returns the diagnosis, or empty if no journal has the generation.
   *
   * @param current the sync points of the same run, which explain a timeout without a stored cause
   */
  Optional<WaitDiagnosis> diagnose(List<Subject> current) {
    return new JournalHistory(store).read(point).with(number).map(it -> diagnose(it, current));
  }

  private WaitDiagnosis diagnose(Reading<SyncPoint> journal, List<Subject> current) {
    Moment now = time.now();
    Subject whole = Subject.of(point, journal, now).orElseThrow();
    List<Subject> all = new ArrayList<>(current);
    all.removeIf(other -> other.name().equals(point));
    all.add(whole);

    List<Generation> generations = journal.state().generations();
    Generation wanted = journal.state().generation(number).orElseThrow();
    Subject earlier =
        new Subject(
            point,
            SyncStatuses.status(point.id(), wanted, now).inRun(point.space().run()),
            Optional.of(wanted),
            TrackRecord.of(generations.subList(0, generations.indexOf(wanted))).withRoundOf(wanted),
            whole.seen(),
            whole.problems(),
            whole.torn());
    RelatedSyncPoints runs = new RelatedSyncPoints(store, time, List::of);
    return new Diagnoser(
            all,
            new Registries(store, time).withAllOf(List.of(point.space())).in(point.space()),
            id -> runs.inOtherRuns(point.space(), id),
            now)
        .diagnoseEarlier(earlier, audience);
  }
}
