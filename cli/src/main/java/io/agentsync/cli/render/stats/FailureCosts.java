package io.agentsync.cli.render.stats;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.CauseKind;
import io.agentsync.model.FailedGeneration;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The time that agents lost in failed generations, by kind of cause and by agent. */
final class FailureCosts {

  private static final int SHOWN = 10;

  private final Map<String, Sum> kinds = new TreeMap<>();
  private final Map<String, Sum> agents = new TreeMap<>();

  private record Sum(String name, long failures, Duration cost) {
    Sum plus(Sum other) {
      return new Sum(name, failures + other.failures, cost.plus(other.cost));
    }
  }

  /** Creates the figures for programs, in which the agents of a failure have equal shares. */
  FailureCosts(List<WaitHistory.Failed> failures) {
    this(failures, ScopedName::id, (failed, agent) -> failed.equalShare());
  }

  /**
   * Creates the figures for people, in which a worker costs the time that it has kept a wait open.
   */
  FailureCosts(List<WaitHistory.Failed> failures, Function<ScopedName, String> labels) {
    this(failures, labels, WaitHistory.Failed::costOf);
  }

  private FailureCosts(
      List<WaitHistory.Failed> failures,
      Function<ScopedName, String> labels,
      BiFunction<WaitHistory.Failed, String, Duration> shares) {
    for (WaitHistory.Failed failed : failures) {
      FailedGeneration failure = failed.generation();
      String kind = failure.cause().kind().name();
      kinds.merge(kind, new Sum(kind, 1, failure.cost()), Sum::plus);
      Set<String> counted = new HashSet<>();
      for (String agent : failed.charged()) {
        Duration share = shares.apply(failed, agent);
        String label = labels.apply(new ScopedName(agent, failed.scope()));
        // A failure counts once for a role, however many of its agents caused it.
        agents.merge(label, new Sum(label, counted.add(label) ? 1 : 0, share), Sum::plus);
      }
    }
  }

  static List<ScopedName> charged(List<WaitHistory.Failed> failures) {
    return failures.stream()
        .flatMap(it -> it.charged().stream().map(agent -> new ScopedName(agent, it.scope())))
        .toList();
  }

  List<String> lines(TextStyle style, boolean verbose) {
    List<String> lines =
        table("CAUSE", kinds, kind -> verbose ? kind : words(CauseKind.valueOf(kind)), style);
    lines.addAll(table("CAUSED BY", agents, agent -> agent, style));
    return lines;
  }

  private static String words(CauseKind kind) {
    return switch (kind) {
      case NEEDS_PERSON -> "agent needed input";
      case DEADLOCK -> "deadlock";
      case DIED -> "agent died";
      case FAILED -> "agent failed";
      case DIED_WAITING -> "agent died while waiting";
      case LEFT -> "agent had left";
      case NEVER_STARTED -> "agent never seen";
      case MISSPELT_AGENT -> "typo in an agent's name";
      case MISSPELT_SYNC_POINT -> "typo in a sync point's ID";
      case DIFFERENT_SETS -> "team mismatch";
      case FAILS_REPEATEDLY -> "agent missing repeatedly";
      case TIMEOUT_TOO_SHORT -> "timeout too short";
      case DEADLINE_PASSED -> "deadline passed";
      case DEADLINE_NEAR -> "agent running late";
      case SILENT -> "agent silent or stuck";
      case BUSY -> "agent still working";
      case ABORTED -> "aborted";
      case DAMAGED -> "damaged records";
      case OTHER_RUN -> "agent in another run";
      case RUN_USED_AGAIN -> "run name reused";
      case GONE_ON -> "agents missed each other";
      case STOPPED -> "agent suspended";
      case DUPLICATE_AGENT -> "agent name used twice";
      case WAITS_FOR_ITSELF -> "agent waited for itself";
    };
  }

  List<String> plain() {
    return Stream.concat(plain("costliestCause", kinds), plain("costliestAgent", agents)).toList();
  }

  private static Stream<String> plain(String label, Map<String, Sum> sums) {
    return costliestFirst(sums)
        .map(
            sum -> PlainLine.of(label, sum.name(), sum.failures(), JsonFields.decimal(sum.cost())));
  }

  JsonFields json() {
    return new JsonFields()
        .put("costliestCauses", json("kind", kinds))
        .put("costliestAgents", json("agent", agents));
  }

  private static List<JsonFields> json(String field, Map<String, Sum> sums) {
    return costliestFirst(sums)
        .map(
            sum ->
                new JsonFields()
                    .put(field, sum.name())
                    .put("failures", sum.failures())
                    .seconds("costSeconds", sum.cost()))
        .toList();
  }

  private static List<String> table(
      String heading, Map<String, Sum> sums, UnaryOperator<String> shown, TextStyle style) {
    List<String> lines = new ArrayList<>();
    if (!sums.isEmpty()) {
      Table table = new Table(heading, "FAILURES", "TOTAL WAIT");
      for (Sum sum : costliestFirst(sums).limit(SHOWN).toList()) {
        table.row(
            Table.shortened(Tone.STRONG, shown.apply(sum.name())),
            Table.cell(Long.toString(sum.failures())),
            Table.cell(TimeText.exact(sum.cost())));
      }
      lines.add("");
      lines.addAll(table.lines(style));
    }
    if (sums.size() > SHOWN) {
      lines.add(style.paint(Tone.MUTED, "and %d more".formatted(sums.size() - SHOWN)));
    }
    return lines;
  }

  private static Stream<Sum> costliestFirst(Map<String, Sum> sums) {
    return sums.values().stream().sorted(Comparator.comparing(Sum::cost).reversed());
  }
}
