package io.agentsync.testkit;

import io.agentsync.model.Delivery.Status;
import io.agentsync.model.SyncOutcome;
import io.agentsync.testkit.GatherChecker.Attempt;
import io.agentsync.testkit.GatherChecker.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines about gathers in a {@link TortureLog}:
 *
 * <pre>{@code
 * gather work JOB WORKER
 * gather deliver JOB WORKER CONTENT
 * gather receipt CONTENT STATUS
 * gather lead JOB LEAD
 * gather outcome JOB LEAD GENERATION OUTCOME WORKER=RESULT,... WORKER=FAILURE,... UNEXPECTED,...
 * gather left JOB LEAD
 * }</pre>
 */
final class GatherLog {

  private final Map<String, Attempt> attempts = new LinkedHashMap<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final Set<List<String>> working = new HashSet<>();
  private final Set<List<String>> leading = new HashSet<>();

  Collection<Attempt> attempts() {
    return attempts.values();
  }

  List<Outcome> outcomes() {
    return outcomes;
  }

  /** Returns whether the log ends while a worker has started and has not delivered yet. */
  boolean endsWhileWorking() {
    return !working.isEmpty();
  }

  /** Returns whether the log ends in the middle of a lead's call. */
  boolean endsWhileLeading() {
    return !leading.isEmpty();
  }

  void take(String line) {
    String[] words = line.split(" ", -1);
    List<String> who = List.of(words[2], words[3]);
    switch (words[1]) {
      case "work" -> working.add(who);
      case "deliver" -> {
        working.remove(who);
        attempts.put(words[4], new Attempt(words[2], words[3], words[4], Optional.empty()));
      }
      case "receipt" ->
          attempts.computeIfPresent(
              words[2],
              (content, it) ->
                  new Attempt(
                      it.gather(), it.worker(), content, Optional.of(Status.valueOf(words[3]))));
      case "lead" -> leading.add(who);
      case "left" -> leading.remove(who);
      case "outcome" ->
          outcomes.add(
              new Outcome(
                  words[2],
                  words[3],
                  Long.parseLong(words[4]),
                  SyncOutcome.valueOf(words[5]),
                  map(words[6]),
                  map(words[7]),
                  items(words[8]).collect(Collectors.toSet())));
      default -> throw new IllegalArgumentException("The log has an unknown line: " + line);
    }
  }

  /** Returns the words that follow {@code gather outcome}. */
  static String words(Outcome it) {
    return String.join(
        " ",
        it.gather(),
        it.lead(),
        String.valueOf(it.generation()),
        it.outcome().name(),
        word(it.results()),
        word(it.failures()),
        String.join(",", it.unexpected()));
  }

  private static String word(Map<String, String> map) {
    return map.entrySet().stream()
        .map(it -> it.getKey() + "=" + it.getValue())
        .collect(Collectors.joining(","));
  }

  private static Map<String, String> map(String word) {
    Map<String, String> map = new TreeMap<>();
    items(word).map(item -> item.split("=", 2)).forEach(pair -> map.put(pair[0], pair[1]));
    return map;
  }

  private static Stream<String> items(String word) {
    return word.isEmpty() ? Stream.empty() : Stream.of(word.split(",", -1));
  }
}
