package io.agentsync.internal.history;

import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord;
import io.agentsync.internal.syncpoint.GatherRecord.Carry;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.GatherRecord.Evidence;
import io.agentsync.internal.syncpoint.GatherRecord.GiveUp;
import io.agentsync.internal.syncpoint.GatherRecord.Inputs;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JournalTranscript;
import io.agentsync.internal.syncpoint.OriginRecord;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.Cause;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.JobStory.Repair;
import io.agentsync.model.report.JobStory.Stay;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Replays the records of one generation, to find out who worked and who waited, and when. */
public final class WaitReplay {
  private final Generation generation;
  private final WorkerTries tries = new WorkerTries();
  private final Map<String, Arrive> arrivals = new LinkedHashMap<>();
  private final Map<String, Instant> withdrawals = new HashMap<>();
  private final List<Repair> repairs = new ArrayList<>();
  private Optional<String> endedBy = Optional.empty();
  private Instant lastActivity;
  private boolean discarded;

  private WaitReplay(Generation generation) {
    this.generation = generation;
    this.lastActivity = from();
  }

  /** Returns the generations of a journal, oldest first. */
  public static List<WaitReplay> of(JournalTranscript journal) {
    SyncPoint point = new SyncPoint();
    Map<Long, WaitReplay> found = new LinkedHashMap<>();
    for (JournalTranscript.Line line : journal.lines()) {
      if (journal.counts()
          && !point.closed()
          && line instanceof JournalTranscript.Written written) {
        point.accept(written.record());
        point
            .newest()
            .ifPresent(it ->
                found
                    .computeIfAbsent(it.number(), any -> new WaitReplay(it))
                    .note(written.record(), point));
      }
    }
    return List.copyOf(found.values());
  }

  private void note(SyncRecord record, SyncPoint point) {
    if (record instanceof Arrive it) {
      if (it.generation() == generation.number()
          && point.fate(it.op(), it.generation()) == SyncPoint.ArrivalFate.COUNTED) {
        arrive(it);
      }
    } else if (record instanceof Withdraw it) {
      if (arrivals.containsKey(it.claim()) && (generation.open() || isEnd(it.op()))) {
        withdrawals.putIfAbsent(it.claim(), it.at().wall());
        lastActivity = Instants.later(lastActivity, it.at().wall());
      }
    } else if (record instanceof GatherRecord it && generation instanceof Gather gather) {
      noteInGather(it, gather);
    } else {
      noteRepair(record);
    }
  }

  private void noteInGather(GatherRecord record, Gather gather) {
    switch (record) {
      case Lead it when gather.receipt(it.op()).isPresent() ->
          arrive(it.asArrival(gather.number()));
      case Start it when gather.open() -> {
        tries.start(it);
        acted(it.agent(), it.op(), it.at());
      }
      case Deliver it -> {
        if (tries.deliver(it, gather)) {
          acted(it.agent(), it.op(), it.at());
        }
      }
      case Lose it when gather.lastOp().equals(it.op()) -> {
        tries.lose(it);
        acted(it.agent(), it.op(), it.at());
      }
      case GiveUp it when isEnd(it.op()) -> acted(it.agent(), it.op(), it.at());
      case Reopen it when gather.nonce().equals(it.op()) ->
          repaired(it.at(), it.actor(), reopening(it), Optional.empty());
      case Discard it when isEnd(it.op()) -> discarded = true;
      case Lead _, Start _, Lose _, GiveUp _, Reopen _, Discard _ -> {
        // The record has had no effect on this attempt.
      }
      case Evidence _, Inputs _, Collect _, Carry _, OriginRecord _ -> {}
    }
  }

  private static String reopening(Reopen record) {
    return switch (record.why()) {
      case REQUESTED -> "reopened it";
      case RESUMED, RESUMED_KEEPING -> "resumed the job";
      case RETRIED -> "ran the job, whose program retried this step";
      case OTHER_INPUTS -> "ran the job with other input for this stage";
      case LOST_RESULTS -> "resumed the job, which repeats the results that were lost";
      case CHANGED -> "ran the job, which checked the results of this stage against a change";
      case REDO -> "asked to redo " + Phrases.some(record.dropped());
    };
  }

  private void noteRepair(SyncRecord record) {
    if (record instanceof Excuse it && generation.excuses().contains(it)) {
      repaired(it.at(), it.actor(), Text.of("excused ", Text.agent(it.agent())), it.reason());
      acted(it.agent(), it.op(), it.at());
    } else if (record instanceof Extend it && generation.extensions().contains(it)) {
      repaired(
          it.at(), it.actor(), "extended the deadline by " + Phrases.time(it.by()), it.reason());
    } else if (record instanceof Force it && isEnd(it.op()) && it.deadline().isEmpty()) {
      repaired(it.at(), it.actor(), "forced it", it.reason());
    } else if (record instanceof Abort it
        && isEnd(it.op())
        && it.cause().filter(StoredReasons::isCancellation).isEmpty()) {
      repaired(it.at(), it.actor(), "aborted it", it.reason());
    }
  }

  private void repaired(Moment at, String actor, CharSequence action, Optional<String> reason) {
    repairs.add(new Repair(at.wall(), actor, Text.of(action), reason));
  }

  private void arrive(Arrive arrival) {
    arrivals.putIfAbsent(arrival.op(), arrival);
    acted(arrival.agent(), arrival.op(), arrival.at());
  }

  private void acted(String agent, String op, Moment at) {
    lastActivity = Instants.later(lastActivity, at.wall());
    if (isEnd(op)) {
      endedBy = Optional.of(agent);
    }
  }

  private boolean isEnd(String op) {
    return generation.end().filter(it -> it.op().equals(op)).isPresent();
  }

  public Generation generation() {
    return generation;
  }

  public List<Arrive> arrivals() {
    return List.copyOf(arrivals.values());
  }

  public Instant from() {
    return generation.openedAt().wall();
  }

  /** Returns the time of the last activity, ignoring an end that no one was there to see. */
  public Instant lastActivity() {
    return generation.open() || discarded || generation.waiting().isEmpty()
        ? lastActivity
        : Instants.later(lastActivity, generation.end().orElseThrow().due());
  }

  /** Returns the agents that took part or were required. */
  public Set<String> agents() {
    Set<String> agents = new TreeSet<>(generation.spec().required());
    agents.addAll(tries.workers());
    arrivals.values().forEach(it -> agents.add(it.agent()));
    return agents;
  }

  /** Returns the wait as a part of a story that ends at the given time. */
  public Wait until(Instant limit, WaitStatus point, Optional<Explanation> cause) {
    Instant to = Instants.earlier(limit, generation.end().map(End::due).orElse(limit));
    List<Stay> stays = new ArrayList<>();
    for (Arrive it : arrivals.values()) {
      Instant left = it.blocking() ? withdrawals.getOrDefault(it.op(), to) : it.at().wall();
      stays.add(new Stay(it.agent(), it.at().wall(), left, it.payload()));
    }
    List<Work> work = generation.asGather().map(it -> tries.until(to, it, point)).orElse(List.of());
    return new Wait(
        point,
        from(),
        to,
        endedBy.or(() -> awaited(cause.map(Explanation::toCause), work)),
        cause,
        work,
        stays,
        repairs.stream().distinct().toList());
  }

  /** Prefers a missing agent that the cause names, and then the one that started first. */
  private Optional<String> awaited(Optional<Cause> cause, List<Work> work) {
    Set<String> missing = generation.missing();
    List<String> suspects = new ArrayList<>(cause.map(Cause::agents).orElse(Set.of()));
    work.forEach(it -> suspects.add(it.agent()));
    suspects.addAll(missing);
    return suspects.stream().filter(missing::contains).findFirst();
  }
}
