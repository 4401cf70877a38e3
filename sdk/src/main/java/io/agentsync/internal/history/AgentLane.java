package io.agentsync.internal.history;

import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Stall;
import io.agentsync.model.report.JobStory.Stay;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Merges the steps, tries and waits of one agent into spans that do not overlap. */
public final class AgentLane {
  private final String agent;
  private final List<Span> tries = new ArrayList<>();
  private final List<Span> stays = new ArrayList<>();
  private final NavigableSet<Instant> arrivals = new TreeSet<>();

  public AgentLane(String agent) {
    this.agent = agent;
  }

  public void add(Work work) {
    if (work.started() && work.state() != Work.State.LOST) {
      tries.add(Span.unlabeled(agent, Span.Kind.WORK, work.from(), work.to()));
    }
  }

  public void add(Wait wait, Stay stay) {
    stays.add(
        new Span(
            agent,
            Span.Kind.WAIT,
            Optional.of(wait.id()),
            stay.from(),
            stay.to(),
            Optional.empty()));
    arrivals.add(stay.from());
  }

  /** Returns the spans, given what the registry knows of the agent. */
  public List<Span> spans(List<Span> steps, List<Sampled> samples) {
    NavigableMap<Instant, Span> lane = new TreeMap<>();
    for (Span it : steps.isEmpty() ? tries : steps) {
      cover(lane, Span.unlabeled(agent, Span.Kind.WORK, it.from(), it.to()));
    }
    List<Span> named = new ArrayList<>(stays);
    for (Span step : steps) {
      if (step.label().isPresent()) {
        // An arrival ends the step.
        Instant arrival = arrivals.higher(step.from());
        named.add(
            arrival == null
                ? step
                : step.during(step.from(), Instants.earlier(arrival, step.to())));
      }
    }
    named.sort(Comparator.comparing(Span::from).thenComparing(Span::kind));
    named.forEach(it -> cover(lane, it));
    List<Span> spans = new ArrayList<>();
    named.stream().filter(it -> it.took().isZero()).forEach(spans::add);
    lane.values()
        .forEach(it -> spans.add(it.kind() == Span.Kind.WORK ? withSamples(it, samples) : it));
    spans.sort(Comparator.comparing(Span::from));
    return spans;
  }

  /** Adds a span, and keeps only those parts of the others that lie outside it. */
  private static void cover(NavigableMap<Instant, Span> lane, Span span) {
    if (!span.took().isZero()) {
      split(lane, span.from());
      split(lane, span.to());
      lane.subMap(span.from(), span.to()).clear();
      lane.put(span.from(), span);
    }
  }

  private static void split(NavigableMap<Instant, Span> lane, Instant at) {
    Map.Entry<Instant, Span> before = lane.lowerEntry(at);
    if (before != null && before.getValue().to().isAfter(at)) {
      Span whole = before.getValue();
      lane.put(whole.from(), whole.during(whole.from(), at));
      lane.put(at, whole.during(at, whole.to()));
    }
  }

  /** A sample is written only when it changes, so each one holds until the next. */
  private static Span withSamples(Span span, List<Sampled> samples) {
    List<Sampled> own =
        samples.stream()
            .filter(it -> it.at().isAfter(span.from()) && !it.at().isAfter(span.to()))
            .toList();
    Map<String, Duration> times = new LinkedHashMap<>();
    for (int i = 0; i < own.size(); i++) {
      Duration held =
          Duration.between(own.get(i).at(), i + 1 < own.size() ? own.get(i + 1).at() : span.to());
      place(own.get(i).sample()).ifPresent(it -> times.merge(it, held, Duration::plus));
    }
    Optional<String> place =
        times.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    Optional<Stall> stall = own.isEmpty() ? Optional.empty() : stall(span, own.getLast().sample());
    return new Span(span.agent(), span.kind(), span.label(), span.from(), span.to(), place, stall);
  }

  private static Optional<Stall> stall(Span span, ActivitySample last) {
    Optional<ThreadEvidence> thread = last.thread();
    if (last.progressing()
        || (last.unmeasured() && !last.selfReported())
        || thread.filter(it -> it.state() == ThreadEvidence.State.AT_SYNC_POINT).isPresent()) {
      return Optional.empty();
    }
    return thread
        .map(ThreadEvidence::describe)
        .or(() -> last.processes().map(ProcessEvidence::describe))
        .map(it -> new Stall(Instants.later(span.from(), last.lastProgress()), span.to(), it));
  }

  private static Optional<String> place(ActivitySample sample) {
    ThreadEvidence thread = sample.thread().orElse(null);
    if (thread != null) {
      return thread.state() == ThreadEvidence.State.AT_SYNC_POINT
          ? Optional.empty()
          : thread.caller().or(thread::call);
    }
    return sample
        .processes()
        .flatMap(it -> it.blocked().stream().findFirst())
        .map(ProcessEvidence.Blocked::program);
  }
}
