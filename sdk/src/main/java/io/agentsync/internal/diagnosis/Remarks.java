package io.agentsync.internal.diagnosis;

import static io.agentsync.model.text.Phrases.each;
import static io.agentsync.model.text.Phrases.list;
import static io.agentsync.model.text.Phrases.reason;
import static io.agentsync.model.text.Phrases.time;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.text.Remedies;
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
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Findings that do not explain a wait: operator actions, proposals and oddities in the records. */
final class Remarks {

  private Remarks() {}

  static Stream<Finding> on(Facts facts, Audience audience) {
    boolean gather = facts.gather().isPresent();
    Stream<Finding> common =
        Stream.of(
                proposal(facts, audience),
                mismatchedSets(facts),
                duplicateAgents(facts),
                damagedRecords(facts),
                unreadableRegistry(facts),
                gather ? null : withdrawn(facts.status()),
                gather ? null : forcedThrough(facts),
                excusedAgents(facts),
                extendedDeadline(facts),
                gather ? null : cleanedUp(facts))
            .filter(Objects::nonNull);
    return Stream.concat(common, GatherRemarks.on(facts, audience));
  }

  private static @Nullable Finding proposal(Facts facts, Audience audience) {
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
                "%s proposes to continue without %s"
                    .formatted(agent.agentId(), agent.proposal().orElseThrow().without())),
        each(proposing, agent -> agent.proposal().orElseThrow().reason()),
        "to accept, run: " + each(proposing, agent -> audience.line(accept(facts, agent))),
        ids(proposing));
  }

  private static Action accept(Facts facts, AgentInfo proposer) {
    return new Action.Excuse(Remedies.target(facts), proposer.proposal().orElseThrow().without());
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
        "%s expected a different team or quorum and %s refused"
            .formatted(Phrases.and(agents), agents.size() == 1 ? "was" : "were"),
        "generation %d requires {%s}; %s"
            .formatted(
                status.generation(),
                list(status.required()),
                each(facts.mismatches(), mismatch -> expected(mismatch, status.required()))),
        "give every agent the same team and quorum, or use a different sync point ID",
        agents);
  }

  private static String expected(Mismatch mismatch, Set<String> required) {
    Set<String> extra = new TreeSet<>(mismatch.expected());
    extra.removeAll(required);
    return "%s expected {%s}".formatted(mismatch.agent(), list(mismatch.expected()))
        + (extra.isEmpty() ? "" : ", but %s not in the team".formatted(list(extra, "is", "are")));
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
        "give each process its own agent name, or stop the extra processes",
        agents);
  }

  private static @Nullable Finding damagedRecords(Facts facts) {
    List<Problem> problems = facts.problems();
    if (problems.isEmpty()) {
      return tornRecords(facts);
    }
    return new Finding(
        "damaged-records",
        Severity.WARNING,
        problems.size() == 1
            ? "1 damaged record was ignored"
            : "%d damaged records were ignored".formatted(problems.size()),
        problems.get(0).path() + ": " + problems.get(0).reason(),
        "find out which other program is writing to this file; agents rewrite lost records automatically",
        Set.of());
  }

  private static @Nullable Finding tornRecords(Facts facts) {
    if (facts.torn().isEmpty()) {
      return null;
    }
    Problem first = facts.torn().get(0);
    return new Finding(
        "damaged-records",
        Severity.INFO,
        "a write failed partway, and had no effect",
        first.path() + ": " + first.reason(),
        "check that the disk has free space; the journal needs no repair",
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
        "part of the registry cannot be read, so registered agents may appear to be unregistered",
        problems.get(0).path() + ": " + problems.get(0).reason(),
        "find out which other program is writing to this file; running agents register again automatically",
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
        "the generation was aborted: " + reason(status.reason()),
        "no agents remained in generation %d".formatted(status.generation()),
        "nothing to do; the next arrival opens a new generation",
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
        "the generation was forced by %s%s"
            .formatted(
                status.actor().orElse("an operator"),
                status.missing().isEmpty() ? "" : " without " + Phrases.and(status.missing())),
        reason(status.reason()),
        "nothing to do; in a run, missing agents receive this outcome when they arrive",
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
        list(agents, "was", "were") + " excused by " + Phrases.and(actors),
        each(excuses, excuse -> excuse.agent() + ": " + reason(excuse.reason())),
        facts.status().open()
            ? "nothing to do; an excused agent that %ss in time still counts"
                .formatted(facts.kind().arrive())
            : "nothing to do; the generation ended without " + Phrases.some(agents),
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
        "the sync point has been cleaned up",
        "generation %d is the last one in the history".formatted(last),
        "nothing to do; the next arrival opens generation %d".formatted(last + 1),
        Set.of());
  }

  private static @Nullable Finding extendedDeadline(Facts facts) {
    List<Extend> extensions = facts.extensions();
    if (extensions.isEmpty()) {
      return null;
    }
    List<String> times =
        extensions.stream()
            .map(extension -> "%s added %s".formatted(extension.actor(), time(extension.by())))
            .toList();
    return new Finding(
        "extended-deadline",
        Severity.INFO,
        "the deadline was extended: " + list(times),
        each(extensions, extension -> reason(extension.reason())),
        "nothing to do",
        Set.of());
  }
}
