package io.agentsync.internal.syncpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen.Why;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.internal.syncpoint.OriginRecord.Revise.How;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Dismiss;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Origin;
import io.agentsync.testing.TestSize;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays random runs in two journals, and trims one of them again and again (JOB-15). Both must have
 * the same outcomes, as long as no run returns to a worker that was outdated.
 */
@Tag("needs-time")
class TrimmedGatherPropertyTest {

  private static final int SEEDS = Integer.getInteger("agentsync.seeds", 700);

  @Test
  void aTrimmedJournalHasTheOutcomesOfTheWholeOne_andContinuesLikeIt() throws Exception {
    int deleted = 0;
    for (long seed = TestSize.SEED; seed < TestSize.SEED + SEEDS; seed++) {
      try {
        deleted += new History(seed).play();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(deleted).as("results that were outdated").isGreaterThan(SEEDS);
  }

  private static final class History {

    /** The journal has room for two such results. */
    private static final long HUGE = 6L * 1024 * 1024;

    private final Random random;
    private final boolean hasHugeResults;

    /** The results of commands are revised, whereas only Java workers repeat accepted failures. */
    private final boolean hasCommands;

    private final SyncPoint whole = SyncPoint.startingAt(Head.FIRST);
    private final List<String> workers = new ArrayList<>();
    private final Set<String> forgotten = new HashSet<>();
    private final List<RunSpan> runs = new ArrayList<>();

    /** The workers whose results each run has received, in the order of {@link #runs}. */
    private final List<Set<String>> received = new ArrayList<>();

    private List<SyncRecord> records = new ArrayList<>(List.of(Head.FIRST));
    private SyncPoint trimmed = SyncPoint.startingAt(Head.FIRST);
    private boolean wasTrimmed;
    private int seconds;

    History(long seed) {
      random = new Random(seed);
      hasHugeResults = seed % 3 == 0;
      hasCommands = seed % 4 == 0;
    }

    /** Returns how many results were deleted. */
    int play() throws Exception {
      int deleted = 0;
      for (int night = 0; night < 12; night++) {
        run();
        assertSameOutcome();
        if (!newest().open() && random.nextInt(3) == 0) {
          deleted += trim(runs.get(random.nextInt(runs.size())).until());
          assertSameOutcome();
        }
        if (random.nextInt(6) == 0) {
          reopen(Why.REDO, Set.of(anyWorker()));
        }
      }
      return deleted;
    }

    private int trim(Instant cutoff) throws Exception {
      Gather before = trimmed.gather().orElseThrow();
      OutdatedAttempts outdated = OutdatedAttempts.of(before, runs, cutoff).orElse(null);
      if (outdated == null) {
        return 0;
      }
      records = new ArrayList<>(TrimmedGather.of(records, before, outdated));
      trimmed = new SyncPoint();
      for (SyncRecord record : records) {
        // A huge result only claims its size, which the codec would correct.
        trimmed.accept(
            hasHugeResults ? record : SyncRecordCodec.decode(SyncRecordCodec.encode(record)));
      }
      Gather after = trimmed.gather().orElseThrow();
      assertThat(TrimmedGather.agrees(after, before, outdated)).as("agrees").isTrue();
      assertThat(OutdatedAttempts.of(after, runs, cutoff)).as("a second trim").isEmpty();
      assertThat(Collections.disjoint(outdated.results(), inUse(cutoff))).as("in use").isTrue();

      Set<String> left = outdated.workersLeft(before);
      workers.stream().filter(it -> !left.contains(it)).forEach(forgotten::add);
      workers.removeAll(forgotten);
      wasTrimmed = true;
      return outdated.results().size();
    }

    /** Returns what the last successful run before the cutoff, or any later run, has received. */
    private Set<String> inUse(Instant cutoff) {
      Set<String> used = new HashSet<>();
      for (int i = runs.size() - 1; i >= 0; i--) {
        used.addAll(received.get(i));
        RunSpan run = runs.get(i);
        if (run.returned() && !run.until().isAfter(cutoff)) {
          break;
        }
      }
      return used;
    }

    private void assertSameOutcome() {
      assertThat(facts(trimmed.gather().orElseThrow())).isEqualTo(facts(newest()));
      assertThat(trimmed.completed()).isEqualTo(whole.completed());
    }

    private Map<String, Object> facts(Gather gather) {
      return Map.of(
          "attempt", gather.number(),
          "end", gather.end(),
          "outcome", gather.hasBegun() ? List.copyOf(gather.payloads().entrySet()) : List.of(),
          "failures", gather.queries().failures(),
          "results", remembered(gather.results().allResults()),
          "accepted", remembered(gather.queries().acceptedFailures()),
          "names", remembered(gather.displayNames()),
          "origins", remembered(origins(gather)),
          "redone", gather.redone(),
          "missing", gather.missing());
    }

    /** Has an entry for each result, also for those that are held back. */
    private Map<String, Origin> origins(Gather gather) {
      return gather.results().storedWorkers().stream()
          .collect(Collectors.toMap(it -> it, gather.origins()::of));
    }

    private Map<String, Object> remembered(Map<String, ?> byWorker) {
      Map<String, Object> copy = new TreeMap<>(byWorker);
      copy.keySet().removeAll(forgotten);
      return copy;
    }

    /** Calls the stage once or in a loop, and then returns, fails or is killed. */
    private void run() {
      Instant began = now().wall();
      Set<String> results = new HashSet<>();
      List<Gather> collected = new ArrayList<>();
      boolean killed = false;
      for (int calls = 1 + random.nextInt(4) / 2; calls > 0 && !killed; calls--) {
        Gather attempt = stage(collected.isEmpty());
        killed = attempt.open() || random.nextInt(10) == 0;
        if (!killed) {
          RunMark mark = new RunMark(began, collected.isEmpty() && random.nextInt(4) > 0);
          add(new Collect(op(), attempt.number(), "lead", Optional.of(mark), now()));
          collected.add(attempt);
          results.addAll(attempt.succeeded());
        }
        if (random.nextInt(4) == 0) {
          work(anyWorker());
        }
      }
      boolean returned = !killed && random.nextInt(5) > 0;
      for (Gather attempt : collected) {
        if (returned && !hasCommands && attempt.hasFailedWorker()) {
          add(new Dismiss(op(), attempt.number(), attempt.nonce(), Dismissal.ACCEPTED, now()));
        }
      }
      runs.add(new RunSpan(began, now().wall(), returned, false));
      received.add(results);
    }

    private Gather stage(boolean first) {
      if (whole.gather().filter(it -> it.hasBegun() || !it.open()).isPresent()) {
        reopen(first && random.nextInt(4) == 0 ? Why.RESUMED : Why.OTHER_INPUTS, Set.of());
      }
      Set<String> team = new HashSet<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        team.add(anyWorker());
      }
      List<String> sorted = team.stream().sorted().toList();
      if (hasCommands && whole.gather().isPresent() && random.nextInt(3) == 0) {
        revise(sorted);
      }
      List<Integer> order = new ArrayList<>(IntStream.range(0, team.size()).boxed().toList());
      Collections.shuffle(order, random);
      Map<String, String> names = new HashMap<>();
      names.put(sorted.get(0), "input " + seconds);
      // A plan without names could take an outdated result.
      boolean counted = !wasTrimmed && random.nextInt(8) == 0;
      GatherPlan plan =
          new GatherPlan(
              counted ? Set.of() : team,
              team.size(),
              random.nextBoolean() ? Optional.of(1) : Optional.empty(),
              TestRecords.TIMEOUT);
      InputChanges inputs = counted ? InputChanges.NONE : new InputChanges(order, names);
      add(
          new Lead(
              op(),
              "lead",
              Optional.empty(),
              plan,
              false,
              true,
              true,
              Optional.of(seconds % 2 == 0),
              inputs,
              false,
              now()));
      sorted.stream().filter(it -> random.nextInt(12) > 0).forEach(this::work);
      Gather attempt = newest();
      if (attempt.open() && random.nextBoolean()) {
        add(new Abort(op(), attempt.number(), attempt.nonce(), "me", Optional.empty(), now()));
      }
      return attempt;
    }

    /** A worker whose result is held back fails, as in a stage that stops (JOB-16). */
    private void revise(List<String> team) {
      How how = List.of(How.values()).get(random.nextInt(How.values().length));
      add(new Revise(op(), newest().number(), how, Set.copyOf(team), now()));
      if (how == How.HOLD) {
        Optional<StoredFailure> stop =
            Optional.of(StoredFailure.of(WorkerFailure.reported("stop")));
        team.forEach(it -> add(new Deliver(op(), it, Optional.empty(), 0, stop, now())));
      }
    }

    private void work(String worker) {
      if (newest().results().hasResultOf(worker) && random.nextInt(5) > 0) {
        return;
      }
      if (random.nextBoolean()) {
        add(new Start(op(), worker, Optional.empty(), true, GatherRecord.Task.UNKNOWN, now()));
      }
      if (random.nextInt(5) == 0) {
        Optional<Limit> limit = seconds % 2 == 0 ? Optional.of(Limit.RESULT) : Optional.empty();
        Optional<StoredFailure> failure =
            Optional.of(new StoredFailure(WorkerFailure.reported("error " + seconds), limit));
        add(new Deliver(op(), worker, Optional.empty(), 0, failure, now()));
        return;
      }
      // After a trim, the shorter journal is meant to have more room.
      long bytes = hasHugeResults && !wasTrimmed && random.nextBoolean() ? HUGE : 10;
      Deliver result =
          new Deliver(
              op(),
              worker,
              SyncRecordCodec.payload(worker, "result " + seconds),
              bytes,
              Optional.empty(),
              now(),
              ErrorDetail.NONE,
              random.nextInt(4) == 0);
      Origin origin = Origin.NONE.withFiles(Map.of("1", Origin.NamedFile.read("at" + seconds)));
      add(new MadeFrom(op(), worker, origin, now()));
      add(result);
    }

    private void reopen(Why why, Set<String> dropped) {
      Gather last = newest();
      Optional<String> after = last.open() ? Optional.of(last.lastOp()) : Optional.empty();
      add(new Reopen(op(), last.number() + 1, after, "me", dropped, why, now()));
    }

    /** Returns a new worker, or one of the last few. */
    private String anyWorker() {
      if (workers.isEmpty() || random.nextInt(3) == 0) {
        workers.add("w" + seconds++);
      }
      return workers.get(workers.size() - 1 - random.nextInt(Math.min(5, workers.size())));
    }

    private Gather newest() {
      return whole.gather().orElseThrow();
    }

    private void add(SyncRecord record) {
      whole.accept(record);
      trimmed.accept(record);
      records.add(record);
    }

    private String op() {
      return "op" + seconds++;
    }

    private Moment now() {
      return TestRecords.at(seconds++);
    }
  }
}
