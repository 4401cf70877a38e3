package io.agentsync.cli.origin;

import io.agentsync.cli.origin.EnvironmentDigest.Part;
import io.agentsync.cli.origin.FileReview.Finding;
import io.agentsync.cli.origin.FileReview.Use;
import io.agentsync.cli.origin.FileReview.Verdict;
import io.agentsync.cli.origin.OnChange.Mode;
import io.agentsync.internal.command.ResultReview.Decision;
import io.agentsync.internal.command.ResultReview.Proceed;
import io.agentsync.internal.command.ResultReview.Records;
import io.agentsync.internal.command.ResultReview.Stored;
import io.agentsync.internal.origin.JobWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.NamedFile;
import io.agentsync.model.report.Origin.Place;
import io.agentsync.model.report.StageCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the origins of a stage's stored results with the present, and decides what follows
 * (JOB-16). Results are known by the positions of their inputs.
 */
final class ChangeReview {

  private final StageOrigins now;
  private final Records records;
  private final JobWork job;

  /** The results that run again in any case. */
  private final Set<Integer> renewed = new HashSet<>();

  /** The results that this run has already received in another call. */
  private final Map<Integer, StageCall> calledOtherwise = new HashMap<>();

  private final Map<Integer, String> fromOtherPlace = new HashMap<>();

  /** The changes that only the user can judge. */
  private final List<Finding> doubts = new ArrayList<>();

  private boolean leadWasFirst;

  ChangeReview(StageOrigins now, Records records) {
    this.now = now;
    this.records = records;
    this.job = now.jobWork(records);
    List<Stored> ofThisCommand = new ArrayList<>();
    Map<StageCall.At, Boolean> differs = new HashMap<>();
    for (Stored result : records.results()) {
      // A worker that has been here in this run has given its lead the result on purpose.
      leadWasFirst |= result.received() && result.call().isEmpty();
      if (result.ofOtherCommand()) {
        renewed.add(result.input());
        continue;
      }
      ofThisCommand.add(result);
      result
          .call()
          .filter(it -> differs.computeIfAbsent(it, this::differsFromNow))
          .ifPresent(it -> calledOtherwise.put(result.input(), it.call()));
      Places.ifOther(result.origin().place(), now.place)
          .ifPresent(it -> fromOtherPlace.put(result.input(), it));
    }
    for (Finding each : new FileReview(now, job, ofThisCommand, now::counts).findings()) {
      if (each.verdict() == Verdict.RUN_AGAIN) {
        renewed.add(each.use().result().input());
      } else {
        doubts.add(each);
      }
    }
    doubts.removeIf(it -> renewed.contains(it.use().result().input()));
  }

  /** A retry may bring a fresh token. */
  private boolean differsFromNow(StageCall.At earlier) {
    return partThatDiffers(earlier.call())
        .filter(it -> it != Part.SECRETS || !job.hasFailedSince(earlier.time()))
        .isPresent();
  }

  private Optional<Part> partThatDiffers(StageCall earlier) {
    return now.environment.orElseThrow().differenceFrom(earlier.environment());
  }

  Decision decision() {
    StopText text = now.stopText(renewed);
    Decision decision = decide(text);
    return leadWasFirst && decision instanceof Proceed proceed && !proceed.repeated().isEmpty()
        ? text.ofEarlyLead(proceed.repeated())
        : decision;
  }

  private Decision decide(StopText text) {
    if (now.changed.keeps()) {
      return new Proceed(
          renewed, accepted(), now.previous.map(it -> it.adoptions(records, job)).orElse(Map.of()));
    }
    // Repeating would give the first call the answers of the second in the next run.
    if (!calledOtherwise.isEmpty()) {
      return ofOtherCall(text);
    }
    Set<Integer> doubted = new HashSet<>(fromOtherPlace.keySet());
    doubts.forEach(it -> doubted.add(it.use().result().input()));
    boolean repeatable = doubts.stream().allMatch(it -> it.verdict() == Verdict.ASK);
    if (doubted.isEmpty() || (now.changed.is(Mode.REPEAT) && repeatable)) {
      doubted.addAll(renewed);
      return new Proceed(doubted, Map.of(), Map.of());
    }
    return fromOtherPlace.isEmpty() || now.changed.is(Mode.REPEAT)
        ? text.ofFiles(doubted, doubts)
        : text.ofPlace(doubted, new TreeSet<>(fromOtherPlace.values()), now.place);
  }

  private Decision ofOtherCall(StopText text) {
    SortedSet<String> variables = new TreeSet<>();
    for (StageCall earlier : Set.copyOf(calledOtherwise.values())) {
      if (partThatDiffers(earlier).equals(Optional.of(Part.DIRECTORY))) {
        return text.ofCallElsewhere(calledOtherwise.keySet());
      }
      variables.addAll(now.environment.orElseThrow().variablesOtherThan(earlier.environment()));
    }
    return text.ofEnvironment(calledOtherwise.keySet(), variables);
  }

  /** Returns what {@code keep} records. A pipe has no version that it could accept. */
  private Map<Integer, Origin> accepted() {
    Map<Integer, Map<String, NamedFile>> files = new TreeMap<>();
    fromOtherPlace.keySet().forEach(it -> files.put(it, new HashMap<>()));
    for (Finding each : doubts) {
      Use use = each.use();
      now.versions
          .of(use.mention())
          .filter(it -> !it.equals(Versions.PIPE))
          .ifPresent(version ->
              files
                  .computeIfAbsent(use.result().input(), any -> new HashMap<>())
                  .put(use.mention().key(), new NamedFile(version, version, use.then().effect())));
    }
    files.keySet().removeAll(renewed);
    Map<Integer, Origin> accepted = new HashMap<>();
    files.forEach((input, some) -> {
      Place place = fromOtherPlace.containsKey(input) ? now.place : Place.NONE;
      accepted.put(input, new Origin(place, some, Optional.empty(), true, Optional.empty()));
    });
    return accepted;
  }
}
