package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sums up the causes of open gathers for people. The same error in several workers is one cause
 * with a count, and so are the queued workers.
 */
final class ManyWorkers {

  private final Map<ScopedName, WaitStatus> gathers = new HashMap<>();

  ManyWorkers(List<WaitStatus> waits) {
    waits.stream()
        .filter(it -> it.gather().isPresent() && it.status().open())
        .forEach(it -> gathers.put(it.name(), it));
  }

  List<Explanation> summedUp(List<Explanation> causes) {
    Map<Object, List<Explanation>> groups = new LinkedHashMap<>();
    for (Explanation found : causes) {
      Cause cause = found.cause();
      boolean isError =
          cause.kind() == CauseKind.FAILED
              && !found.gist().isEmpty()
              && gathers.containsKey(place(found));
      Object key =
          isError ? List.of(place(found), cause.severity(), SameReason.of(found)) : groups.size();
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(found);
    }
    return groups.values().stream()
        .map(same -> same.size() > 1 ? ofError(same) : ifQueued(same.get(0)))
        .toList();
  }

  private static ScopedName place(Explanation found) {
    return new ScopedName(found.cause().syncId(), found.scope());
  }

  private static Explanation ofError(List<Explanation> same) {
    Explanation first = same.get(0);
    Set<String> workers = new TreeSet<>();
    same.forEach(it -> workers.addAll(it.cause().agents()));
    return reworded(
        first,
        workers,
        Text.format(
            "%d workers have failed at %s (%s)",
            workers.size(), first.cause().syncId(), Text.quote(first.gist())),
        Text.agents(workers));
  }

  private Explanation ifQueued(Explanation found) {
    WaitStatus wait = gathers.get(place(found));
    Set<String> workers = found.cause().agents();
    if (wait == null
        || workers.size() < 2
        || found.cause().urgent()
        || wait.stage().filter(it -> it.queued().containsAll(workers)).isEmpty()) {
      return found;
    }
    return reworded(
        found,
        workers,
        Text.of("%d workers are queued at %s".formatted(workers.size(), found.cause().syncId())),
        Text.of("they start when others have finished"));
  }

  private static Explanation reworded(
      Explanation found, Set<String> agents, Text message, Text evidence) {
    Cause it = found.cause();
    CauseWords words =
        new CauseWords(message, evidence, found.words().waits(), found.words().advice())
            .in(found.scope());
    Cause cause =
        words.toCause(
            it.kind(),
            it.severity(),
            it.run(),
            agents,
            it.blocked(),
            it.syncIds(),
            it.syncId(),
            it.since(),
            it.over());
    return new Explanation(
            cause.with(it.remedies()),
            words,
            found.scope(),
            found.advice(),
            found.key(),
            found.secondary(),
            found.gist())
        .with(found.sleeps());
  }

  /** Leaves out the findings about a stage that only list the workers of its causes again. */
  static List<Remark> besidesCauses(WaitDiagnosis diagnosis) {
    Set<String> named = new TreeSet<>();
    diagnosis.causes().stream()
        .filter(it -> it.urgent() && it.kind() == CauseKind.FAILED)
        .forEach(it -> named.addAll(it.agents()));
    return diagnosis.unexplained().stream()
        .filter(
            it ->
                diagnosis.point().stage().isEmpty()
                    || it.agents().isEmpty()
                    || !named.containsAll(it.agents()))
        .toList();
  }
}
