package io.agentsync.admin;

import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.RandomStrings;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words a health problem for mails, Nagios and notifications, whose readers may have no access to
 * the store. A worker is called after the position of its input, {@link PrivateErrors} give way to
 * their summaries, and any other quote loses whatever could be a key. This class is not
 * thread-safe.
 */
public final class AlarmWording {

  /** A user's agent may be named after a container, whose ID resembles a digest. */
  private static final Pattern HEXADECIMAL = Pattern.compile("\\p{XDigit}+");

  /**
   * A worker of a step or a fan-out.
   *
   * @param position counts from 1, and is 0 for an input that only an earlier run has had
   */
  private record Worker(FanOutStage stage, int position, String agent) {

    boolean isStep() {
      return stage.workers().size() == 1
          && position == 1
          && !stage.displayNames().containsKey(agent);
    }

    /** Returns whether its name says nothing about its input. */
    private boolean isNamedAfterStage() {
      String label = FanOutNames.withoutDigest(agent);
      return label.equals(agent)
          || WorkerNames.label(stage.id(), null).replaceFirst("-$", "").equals(label);
    }

    String name(Set<String> knownStages) {
      if (isStep()) {
        return stage.id();
      }
      if (position == 0) {
        return "an earlier input";
      }
      return "input " + position + (knownStages.contains(stage.id()) ? "" : " of " + stage.id());
    }

    String word() {
      return isStep() && isNamedAfterStage() ? agent : FanOutNames.alias(agent, position);
    }
  }

  private final ShownNames names;
  private final Map<Scope, List<WaitStatus>> waits;
  private final PrivateErrors errors;
  private final Map<Scope, Map<String, Worker>> workers = new HashMap<>();

  private AlarmWording(ShownNames names, Stream<WaitStatus> waits) {
    this.names = names;
    this.waits =
        waits.filter(it -> it.scope().isJob()).collect(Collectors.groupingBy(WaitStatus::scope));
    this.errors = new PrivateErrors(this.waits);
  }

  public static AlarmWording of(Collection<WaitStatus> waits) {
    return new AlarmWording(ShownNames.of(waits), waits.stream());
  }

  /** Returns the wording for a problem, whose waits may have been repeated or cleaned up. */
  public AlarmWording about(HealthProblem problem) {
    return problem.pastWaits().isEmpty()
        ? this
        : new AlarmWording(
            names,
            Stream.concat(
                problem.pastWaits().stream(),
                waits.getOrDefault(problem.run(), List.of()).stream()));
  }

  /** Returns a text about a problem, in which the library's own agents are "the program". */
  public String forPeople(HealthProblem problem, Text text) {
    return names.show(forPrograms(problem, text)).toString();
  }

  /** Returns a text about a problem, in which all agents but the workers keep their names. */
  public Text forPrograms(HealthProblem problem, Text text) {
    if (problem.kind() == HealthProblem.Kind.STORE) {
      return text;
    }
    List<Text.Part> parts = new ArrayList<>();
    boolean ofAgent = problem.kind() == HealthProblem.Kind.AGENT;
    Collection<String> named = ofAgent ? Set.of(problem.id()) : problem.agents();
    Optional<String> ownReason = ofAgent ? errors.ownReason(problem) : Optional.empty();
    for (Text.Part part : text.parts()) {
      if (part instanceof Text.Agents agents) {
        List<Worker> listed = workersAmong(agents.scope(), agents.names());
        named = ofAgent ? named : agents.names();
        parts.add(listed.isEmpty() ? agents : byPosition(agents, listed, problem));
      } else if (part instanceof Text.Quote quote) {
        String shown = quote.text();
        if (named.stream().anyMatch(it -> isPrivate(problem, it, quote))) {
          shown = quote.summary() + ownReason.map("; "::concat).orElse("");
          ownReason = Optional.empty();
        }
        parts.add(new Text.Quote(RandomStrings.mask(shown, it -> isInName(it, problem)), ""));
      } else {
        parts.add(part);
      }
    }
    return withoutEmptyQuotes(parts);
  }

  private boolean isPrivate(HealthProblem problem, String agent, Text.Quote quote) {
    return !workersAmong(problem.scope(), List.of(agent)).isEmpty()
        || errors.includes(problem, agent, quote.text());
  }

  /** Also removes the parentheses around such a quote, or the punctuation that introduces it. */
  private static Text withoutEmptyQuotes(List<Text.Part> parts) {
    List<Text.Part> kept = new ArrayList<>();
    boolean inParentheses = false;
    for (Text.Part part : parts) {
      if (part instanceof Text.Quote quote && quote.text().isEmpty()) {
        if (!kept.isEmpty() && kept.getLast() instanceof Text.Words(String before)) {
          inParentheses = before.endsWith(" (");
          kept.set(kept.size() - 1, new Text.Words(before.replaceFirst("(?: \\(|[:;] )$", "")));
        }
      } else {
        boolean closes =
            inParentheses && part instanceof Text.Words(String after) && after.startsWith(")");
        kept.add(closes ? new Text.Words(part.toString().substring(1)) : part);
        inParentheses = false;
      }
    }
    return new Text(kept);
  }

  /** Returns the name of an agent as one word, which {@code excuse} and {@code explain} accept. */
  public String word(Scope scope, String agent) {
    return workersAmong(scope, List.of(agent)).stream().findAny().map(Worker::word).orElse(agent);
  }

  private static Text.Agents byPosition(
      Text.Agents agents, List<Worker> listed, HealthProblem problem) {
    Map<String, String> shown = new HashMap<>();
    listed.forEach(it -> shown.put(it.agent(), it.name(problem.ids())));
    return agents.with(
        agents.scope(),
        agents.names().stream()
            .map(it -> shown.getOrDefault(it, it))
            .sorted(NameOrder.BY_VALUE)
            .toList());
  }

  private static boolean isInName(String run, HealthProblem problem) {
    return Stream.concat(problem.ids().stream(), problem.scope().run().stream())
        .anyMatch(it -> it.contains(run));
  }

  private List<Worker> workersAmong(Scope scope, Collection<String> agents) {
    Map<String, Worker> known = workersOf(scope);
    List<Worker> found = new ArrayList<>();
    for (String agent : agents) {
      Worker worker = known.get(agent);
      if (worker != null) {
        found.add(worker);
      } else if (!known.isEmpty() && isDroppedWorker(scope, agent)) {
        FanOutStage any = known.values().iterator().next().stage();
        found.add(new Worker(any, 0, agent));
      }
    }
    return found;
  }

  /** A stage does not list every worker of its earlier attempts. */
  private boolean isDroppedWorker(Scope job, String agent) {
    return FanOutNames.hasDigest(agent)
        && !HEXADECIMAL.matcher(WorkerNames.idIn(agent)).matches()
        && !Programs.standsForProgram(agent)
        && !names.isProgram(job, agent)
        && !FanOutNames.withoutDigest(agent).equals(agent);
  }

  private Map<String, Worker> workersOf(Scope job) {
    return workers.computeIfAbsent(job, it -> read(waits.getOrDefault(it, List.of())));
  }

  private static Map<String, Worker> read(List<WaitStatus> waits) {
    Map<String, Worker> all = new LinkedHashMap<>();
    for (FanOutStage stage : waits.stream().flatMap(it -> it.stage().stream()).toList()) {
      int position = 0;
      for (String it : stage.order()) {
        position++;
        all.putIfAbsent(it, new Worker(stage, position, it));
      }
      for (String it : stage.former()) {
        all.putIfAbsent(it, new Worker(stage, 0, it));
      }
    }
    return all;
  }
}
