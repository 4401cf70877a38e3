package io.agentsync.internal.diagnosis;

import static io.agentsync.internal.diagnosis.Phrases.each;
import static io.agentsync.internal.diagnosis.Phrases.list;
import static io.agentsync.internal.diagnosis.Phrases.listOr;
import static io.agentsync.internal.diagnosis.Phrases.reason;
import static io.agentsync.internal.diagnosis.Phrases.run;
import static io.agentsync.internal.diagnosis.Phrases.time;

import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Finding;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.Proposal;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The findings that explain no wait: what people have done, and what is odd about the records. */
final class Remarks {

  private Remarks() {}

  static Stream<Finding> on(Facts facts) {
    return Stream.of(
            proposal(facts),
            mismatchedSets(facts),
            duplicateAgents(facts),
            damagedRecords(facts),
            unreadableRegistry(facts),
            withdrawn(facts.status()),
            forcedThrough(facts),
            excusedAgents(facts),
            extendedDeadline(facts),
            cleanedUp(facts))
        .filter(Objects::nonNull);
  }

  private static @Nullable Finding proposal(Facts facts) {
    SyncStatus status = facts.status();
    List<AgentInfo> proposing =
        facts.registry().proposing().stream()
            .filter(agent -> agent.proposal().filter(it -> isAbout(status, it)).isPresent())
            .toList();
    if (!status.open() || proposing.isEmpty()) {
      return null;
    }
    return new Finding(
        "proposal",
        Severity.WARNING,
        each(
            proposing,
            agent ->
                "%s proposes to go on without %s"
                    .formatted(agent.agentId(), agent.proposal().orElseThrow().without())),
        each(proposing, agent -> agent.proposal().orElseThrow().reason()),
        "to accept: "
            + each(
                proposing,
                agent ->
                    "sync-diag excuse '%s#%d' %s%s"
                        .formatted(
                            status.syncId(),
                            status.generation(),
                            agent.proposal().orElseThrow().without(),
                            run(status))),
        ids(proposing));
  }

  private static boolean isAbout(SyncStatus status, Proposal proposal) {
    return proposal.syncId().equals(status.syncId())
        && proposal.run().equals(status.run())
        && proposal.generation() == status.generation()
        && status.missing().contains(proposal.without());
  }

  private static Set<String> ids(Collection<AgentInfo> agents) {
    return Names.sorted(agents.stream().map(AgentInfo::agentId).toList());
  }

  private static @Nullable Finding mismatchedSets(Facts facts) {
    if (facts.mismatches().isEmpty()) {
      return null;
    }
    SyncStatus status = facts.status();
    Set<String> agents = Names.sorted(facts.mismatches().stream().map(Mismatch::agent).toList());
    return new Finding(
        "mismatched-sets",
        Severity.WARNING,
        "refused because they expected other agents or another quorum: " + list(agents),
        "generation %d requires {%s}; %s"
            .formatted(
                status.generation(),
                list(status.required()),
                each(facts.mismatches(), mismatch -> expected(mismatch, status.required()))),
        "pass the same agents and quorum everywhere, or use another sync point id",
        agents);
  }

  private static String expected(Mismatch mismatch, Set<String> required) {
    Set<String> extra = new TreeSet<>(mismatch.expected());
    extra.removeAll(required);
    return "%s expected {%s}".formatted(mismatch.agent(), list(mismatch.expected()))
        + (extra.isEmpty() ? "" : ", but {%s} is not required".formatted(list(extra)));
  }

  private static @Nullable Finding duplicateAgents(Facts facts) {
    if (facts.duplicates().isEmpty()) {
      return null;
    }
    Set<String> agents = Names.sorted(facts.duplicates().keySet());
    return new Finding(
        "duplicate-agents",
        Severity.WARNING,
        "several running processes arrived as " + list(agents),
        each(
            facts.duplicates().entrySet(), agent -> agent.getKey() + ": " + list(agent.getValue())),
        "give each agent its own name, or stop the surplus processes",
        agents);
  }

  private static @Nullable Finding damagedRecords(Facts facts) {
    List<Problem> problems = facts.problems();
    if (problems.isEmpty()) {
      return null;
    }
    return new Finding(
        "damaged-records",
        Severity.WARNING,
        problems.size() == 1
            ? "1 record is damaged and ignored"
            : "%d records are damaged and ignored".formatted(problems.size()),
        problems.get(0).path() + ": " + problems.get(0).reason(),
        "find out what else writes to this file; agents write lost records again by themselves",
        Set.of());
  }

  private static @Nullable Finding unreadableRegistry(Facts facts) {
    List<Problem> problems = facts.registry().problems();
    if (problems.isEmpty()) {
      return null;
    }
    return new Finding(
        "unreadable-registry",
        Severity.WARNING,
        "part of the registry cannot be read, so agents may seem not to be registered",
        problems.get(0).path() + ": " + problems.get(0).reason(),
        "find out what else writes to this file; running agents register again by themselves",
        Set.of());
  }

  private static @Nullable Finding withdrawn(SyncStatus status) {
    if (status.state() != SyncState.ERROR
        || !status.arrived().isEmpty()
        || status.actor().isPresent()) {
      return null;
    }
    return new Finding(
        "ended-badly",
        Severity.INFO,
        "was aborted: " + reason(status.reason()),
        "no agent was left in generation %d".formatted(status.generation()),
        "nothing to do; the next call opens the next generation",
        status.missing());
  }

  private static @Nullable Finding forcedThrough(Facts facts) {
    SyncStatus status = facts.status();
    if (status.outcome().filter(SyncOutcome.FORCED::equals).isEmpty()) {
      return null;
    }
    return new Finding(
        "forced-through",
        Severity.INFO,
        "was forced by %s without %s"
            .formatted(
                status.actor().orElse("an operator"),
                listOr("any agent missing", status.missing())),
        reason(status.reason()),
        "nothing to do; in a run, missing agents get this outcome when they arrive",
        status.missing());
  }

  private static @Nullable Finding excusedAgents(Facts facts) {
    List<Excuse> excuses = facts.excuses();
    if (excuses.isEmpty()) {
      return null;
    }
    Set<String> agents = Names.sorted(excuses.stream().map(Excuse::agent).toList());
    Set<String> actors = Names.sorted(excuses.stream().map(Excuse::actor).toList());
    return new Finding(
        "excused-agents",
        Severity.INFO,
        list(agents, "was", "were") + " excused by " + list(actors),
        each(excuses, excuse -> excuse.agent() + ": " + reason(excuse.reason())),
        facts.status().open()
            ? "nothing to do; an excused agent that arrives in time still counts"
            : "nothing to do; the generation ended without them",
        agents);
  }

  private static @Nullable Finding cleanedUp(Facts facts) {
    if (!facts.cleanedUp()) {
      return null;
    }
    long last = facts.status().generation();
    return new Finding(
        "cleaned-up",
        Severity.INFO,
        "has been cleaned up",
        "generation %d is the last one in the history".formatted(last),
        "nothing to do; the next call opens generation %d".formatted(last + 1),
        Set.of());
  }

  private static @Nullable Finding extendedDeadline(Facts facts) {
    List<Extend> extensions = facts.extensions();
    if (extensions.isEmpty()) {
      return null;
    }
    List<String> times =
        extensions.stream()
            .map(extension -> "%s by %s".formatted(time(extension.by()), extension.actor()))
            .toList();
    return new Finding(
        "extended-deadline",
        Severity.INFO,
        "was given more time: " + list(times),
        each(extensions, extension -> reason(extension.reason())),
        "nothing to do",
        Set.of());
  }
}
