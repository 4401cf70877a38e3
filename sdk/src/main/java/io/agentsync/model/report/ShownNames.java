package io.agentsync.model.report;

import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.WorkerLabels;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Decides what people call the agents that the library has named: its own agents are the job's
 * program, and a worker has one of the {@link WorkerLabels}. All other names stay. Output for
 * programs never goes through this class, which is thread-safe.
 */
public final class ShownNames {

  public static final String PROGRAM = "the program";

  /** Leaves every name as it is stored. */
  public static final ShownNames STORED = new ShownNames(List.of(), false);

  private static final String ARTICLE = "the ";
  private static final String COMMAND = "sync-diag ";

  private final boolean replaces;
  private final Set<String> leads = new HashSet<>();
  private final Set<String> former = new HashSet<>();
  private final Map<String, FanOutStage> stages = new HashMap<>();
  private final IdentityHashMap<FanOutStage, WorkerLabels> labels = new IdentityHashMap<>();

  private ShownNames(Collection<FanOutStage> all, boolean replaces) {
    this.replaces = replaces;
    for (FanOutStage stage : all) {
      leads.add(stage.lead());
      former.addAll(stage.former());
      stage.former().forEach(it -> stages.putIfAbsent(it, stage));
      stage.workers().forEach(it -> stages.put(it, stage));
    }
  }

  public static ShownNames ofStages(Collection<FanOutStage> stages) {
    return new ShownNames(stages, true);
  }

  public static ShownNames of(Collection<WaitStatus> waits) {
    return ofStages(waits.stream().flatMap(it -> it.stage().stream()).toList());
  }

  /** Returns whether an agent is one of those that together are the job's program. */
  public boolean isProgram(String agent) {
    return replaces && (leads.contains(agent) || Programs.standsForProgram(agent));
  }

  /** Returns whether an agent is the worker of a step or a fan-out. */
  public boolean isWorker(String agent) {
    return stages.containsKey(agent);
  }

  /** Returns whether an agent is the worker of an input that the last run no longer had. */
  public boolean isFormerWorker(String agent) {
    return former.contains(agent);
  }

  public boolean isOfLibrary(String agent) {
    return isWorker(agent) || isProgram(agent);
  }

  public synchronized String name(String agent) {
    FanOutStage stage = stages.get(agent);
    if (stage != null) {
      return labels.computeIfAbsent(stage, FanOutStage::labels).of(agent);
    }
    return isProgram(agent) ? PROGRAM : agent;
  }

  /**
   * Returns the input of a fan-out's worker, without what tells equal inputs apart. A step has
   * none.
   */
  public Optional<String> input(String agent) {
    FanOutStage stage = stages.get(agent);
    if (stage == null) {
      return Optional.empty();
    }
    String stored = stage.displayNames().get(agent);
    return stored == null && stage.workers().size() > 1
        ? Optional.of(FanOutNames.withoutDigest(agent))
        : Optional.ofNullable(stored);
  }

  /** Returns the name for a table, where any other agent is shown without its job or run. */
  public String inTable(Scope scope, String agent) {
    return isOfLibrary(agent) ? name(agent) : scope.shortName(agent);
  }

  /** Replaces the names in a text, except in the commands that it suggests. */
  public String inText(String text) {
    return inText(text, UnaryOperator.identity());
  }

  /** Does the same in markup, for which the names have to be escaped. */
  public String inText(String text, UnaryOperator<String> escape) {
    if (!replaces || (stages.isEmpty() && text.indexOf(':') < 0)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    for (int from = 0, to; from < text.length(); from = to) {
      to = text.startsWith(COMMAND, from) ? endOfCommand(text, from) : endOfWord(text, from);
      String word = text.substring(from, to);
      if (isProgram(word) && text.startsWith(ARTICLE, from - ARTICLE.length())) {
        shown.append(PROGRAM, ARTICLE.length(), PROGRAM.length());
      } else {
        shown.append(isOfLibrary(word) ? escape.apply(name(word)) : word);
      }
    }
    return shown.toString();
  }

  private static int endOfCommand(String text, int from) {
    int end = from;
    while (end < text.length()
        && "\n<`".indexOf(text.charAt(end)) < 0
        && !text.startsWith("; ", end)) {
      end++;
    }
    return end;
  }

  /** A name may contain punctuation, but that at its end belongs to the sentence. */
  private static int endOfWord(String text, int from) {
    int end = from + 1;
    for (int at = from; at < text.length(); at++) {
      char next = text.charAt(at);
      if (Character.isLetterOrDigit(next) || next == '_') {
        end = at + 1;
      } else if (at == from || "-.:/".indexOf(next) < 0) {
        break;
      }
    }
    return end;
  }
}
