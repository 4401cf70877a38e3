package io.agentsync.testkit;

import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.SyncOutcome;
import io.agentsync.testkit.AgentCall.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Verifies the results that agents received at a sync point against the sync point's journals. It
 * checks that all agents got the same outcome, that no agent passed early, and that each agent got
 * every generation once and in order (rules SP-3, SP-7 and SP-9).
 *
 * <p>Use it in tests that inject failures. Record each call as an {@link AgentCall}, and run the
 * check after all agents have stopped.
 */
public final class HistoryChecker {

  private final Map<Long, Generation> generations = new LinkedHashMap<>();
  private final List<AgentCall> calls;
  private final List<String> violations = new ArrayList<>();

  private HistoryChecker(List<AgentCall> calls) {
    this.calls = calls;
  }

  /**
   * Returns a description of each violation, or an empty list if the history is correct.
   *
   * @param calls all calls at the sync point, with each process's calls in the order in which they
   *     were made
   */
  public static List<String> violations(
      JournalStore store, JournalName point, List<AgentCall> calls) {
    HistoryChecker checker = new HistoryChecker(calls);
    checker.numbersFollowOneAnother(GenerationReader.read(store, point));
    checker.allGetTheSame();
    checker.noAgentPassesEarly();
    checker.onceAndInOrder();
    return checker.violations;
  }

  private void numbersFollowOneAnother(List<Generation> all) {
    // The oldest generations may have been pruned.
    long last = all.isEmpty() ? 0 : all.get(0).number() - 1;
    for (Generation generation : all) {
      if (generation.number() != last + 1) {
        violations.add("generation %d follows %d".formatted(generation.number(), last));
      }
      if (generation.open() && generation != all.getLast()) {
        violations.add(
            "generation %d never ended, but later generations exist"
                .formatted(generation.number()));
      }
      last = generation.number();
      generations.put(last, generation);
    }
  }

  private void allGetTheSame() {
    Map<Long, AgentCall> first = new HashMap<>();
    for (AgentCall call : calls) {
      Result result = call.result().filter(Result::aboutGeneration).orElse(null);
      if (result != null) {
        AgentCall other = first.putIfAbsent(result.generation(), call);
        if (other == null) {
          compareWithJournal(call, result);
        } else if (!result.sameEnd(other.result().orElseThrow())) {
          violations.add("%s, but %s".formatted(words(call), words(other)));
        }
      }
    }
  }

  private void compareWithJournal(AgentCall call, Result result) {
    Generation generation = generations.get(result.generation());
    Optional<End> end = Optional.ofNullable(generation).flatMap(Generation::end);
    if (result.generation() < generations.keySet().stream().findFirst().orElse(0L)) {
      // Its journal has been pruned, so only the results of the agents can be compared.
      return;
    }
    if (generation == null || end.isEmpty()) {
      violations.add(
          "%s, but the journal does not record the end of that generation".formatted(words(call)));
    } else if (end.get().outcome() != result.outcome()
        || !generation.arrived().equals(result.arrived())
        || !generation.missing().equals(result.missing())) {
      violations.add(
          "%s, but it ended with %s with %s arrived and %s missing"
              .formatted(
                  words(call), end.get().outcome(), generation.arrived(), generation.missing()));
    }
  }

  /** No call returned before all agents that the generation needed had called. */
  private void noAgentPassesEarly() {
    Map<Long, Long> firstResults = new HashMap<>();
    Map<Aim, Long> firstBegun = new HashMap<>();
    for (AgentCall call : calls) {
      call.result().ifPresent(result -> earliest(firstResults, result));
      long number = call.result().map(Result::generation).orElse(Aim.UNKNOWN);
      firstBegun.merge(new Aim(call.agent(), number), call.begunNanos(), HistoryChecker::earlier);
    }
    firstResults.forEach((number, at) -> {
      Generation generation = generations.get(number);
      if (generation != null) {
        agentsThatHadToCall(generation).stream()
            .filter(agent ->
                Stream.of(number, Aim.UNKNOWN)
                    .map(aim -> firstBegun.get(new Aim(agent, aim)))
                    .noneMatch(begun -> begun != null && begun - at <= 0))
            .forEach(agent ->
                violations.add(
                    "an agent passed generation %d before %s called".formatted(number, agent)));
      }
    });
  }

  /**
   * The generation that a call was for. A call without a result may have been for any, since its
   * process may have been killed.
   */
  private record Aim(String agent, long generation) {
    static final long UNKNOWN = 0;
  }

  private static void earliest(Map<Long, Long> firstResults, Result result) {
    if (result.outcome() == SyncOutcome.COMPLETED) {
      firstResults.merge(result.generation(), result.atNanos(), HistoryChecker::earlier);
    }
  }

  private static long earlier(long one, long other) {
    return one - other < 0 ? one : other;
  }

  /** Returns all required agents, unless a quorum was enough or an operator excused some. */
  private static Set<String> agentsThatHadToCall(Generation generation) {
    boolean all = generation.spec().rule().equals(CompletionRule.ALL);
    return all && generation.excused().isEmpty()
        ? generation.spec().required()
        : generation.arrived();
  }

  /**
   * In one process an agent gets each generation once and in order, and misses none that succeeded.
   */
  private void onceAndInOrder() {
    Map<String, Long> lastGenerations = new HashMap<>();
    for (AgentCall call : calls) {
      Result result = call.result().filter(Result::aboutGeneration).orElse(null);
      if (result != null) {
        String caller = call.agent() + " in " + call.process();
        Long last = lastGenerations.put(caller, result.generation());
        if (last != null && result.generation() <= last) {
          violations.add(
              "%s, after it had already received generation %d".formatted(words(call), last));
        }
        for (long missed = last == null ? result.generation() : last + 1;
            missed < result.generation();
            missed++) {
          reportIfItSucceeded(missed, call);
        }
      }
    }
  }

  private void reportIfItSucceeded(long missed, AgentCall call) {
    Optional<End> end = Optional.ofNullable(generations.get(missed)).flatMap(Generation::end);
    if (end.filter(how -> how.outcome().success()).isPresent()) {
      violations.add(
          "%s, but never got generation %d, which succeeded".formatted(words(call), missed));
    }
  }

  private static String words(AgentCall call) {
    Result result = call.result().orElseThrow();
    return "%s in %s got generation %d as %s with %s arrived and %s missing"
        .formatted(
            call.agent(),
            call.process(),
            result.generation(),
            result.outcome(),
            result.arrived(),
            result.missing());
  }
}
