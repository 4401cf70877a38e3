package io.agentsync.cli.changes;

import io.agentsync.internal.alert.Memory;
import io.agentsync.internal.alert.Memory.Alarm;
import io.agentsync.internal.alert.Memory.Entry;
import io.agentsync.internal.alert.Memory.OpenAlarm;
import io.agentsync.internal.alert.Memory.Reason;
import io.agentsync.internal.alert.Memory.Words;
import io.agentsync.internal.alert.ProblemKey;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Earlier releases have saved the texts for all-clears and repeats as finished sentences, which may
 * quote inputs and keys. This class reduces each to its subject, and leaves the alarms open.
 */
final class UnmaskedTexts {

  /** A repeat has no key for its subject. The name of a job's agent may be an input. */
  private static final Pattern SUBJECT =
      Pattern.compile(
          "(?:sync point \\S+|" + ShownNames.PROGRAM + ")(?: \\((?:job|run) \\S+\\))?(?=: )");

  private UnmaskedTexts() {}

  static Memory removeFrom(Memory saved) {
    return remove(saved, any -> true);
  }

  /** Does the same for a release whose texts can only be private if they are about a job. */
  static Memory removeFromJobs(Memory saved) {
    return remove(saved, Scope::isJob);
  }

  private static Memory remove(Memory saved, Predicate<Scope> isPrivate) {
    UnaryOperator<Alarm> reduce =
        it -> isPrivate.test(it.subject().name().scope()) ? reduced(it) : it;
    Map<String, Reason> reasons = new TreeMap<>(saved.reasons());
    reasons.replaceAll((key, it) ->
        it.scopes().isEmpty() || it.scopes().stream().anyMatch(isPrivate)
            ? new Reason(it.at(), it.details(), it.scopes(), it.repeats(), reduced(it.latest()))
            : it);
    return new Memory(
        saved.checked(),
        saved.entries().stream()
            .map(it -> new Entry(it.key(), it.state(), reduce.apply(it.alarm())))
            .toList(),
        saved.failures(),
        reasons,
        saved.alarms().stream()
            .map(
                it -> new OpenAlarm(reduce.apply(it.alarm()), it.keys(), it.blamed(), it.earlier()))
            .toList());
  }

  private static Words reduced(Words words) {
    Matcher subject = SUBJECT.matcher(words.text());
    return new Words(
        (subject.lookingAt() ? subject.group() : "an agent") + ": the same problem as before",
        words.command());
  }

  private static Alarm reduced(Alarm alarm) {
    return new Alarm(
        alarm.subject(),
        alarm.at(),
        alarm.text().map(it -> reduced(alarm.subject(), it)),
        alarm.shared());
  }

  private static String reduced(ProblemKey subject, String text) {
    String problem = ": the problem that was reported earlier";
    return switch (subject.kind()) {
      case AGENT, QUIET_PROGRAM -> agent(subject.name()) + problem;
      case WAIT, QUIET_TEAM -> "sync point " + subject.name().label() + problem;
      case BLOCK_ERROR, REASON -> "an agent" + problem;
      case CAPABILITY, PATH, UNWRITABLE_STORE, UNREADABLE_STORE, MISSING_STORE -> text;
    };
  }

  private static String agent(ScopedName name) {
    if (Programs.standsForProgram(name.id())) {
      return new ScopedName(ShownNames.PROGRAM, name.scope()).label();
    }
    return name.scope().isJob() && FanOutNames.hasDigest(name.id())
        ? new ScopedName("a worker", name.scope()).label()
        : "agent " + name.label();
  }
}
