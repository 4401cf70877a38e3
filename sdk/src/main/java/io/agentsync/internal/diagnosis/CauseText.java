package io.agentsync.internal.diagnosis;

import static io.agentsync.internal.diagnosis.Phrases.some;
import static io.agentsync.internal.diagnosis.Phrases.time;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;
import io.agentsync.model.NearNames;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * Puts a cause into words. This class holds the text of every {@link CauseKind}: the {@link
 * #message} (what is wrong), the {@link #evidence} (how that is known) and the {@link #advice}
 * (what to do next).
 *
 * <p>The message and the evidence are lowercase clauses without a period, because callers combine
 * them with other text. The advice is a full sentence. A cause may name several agents, so verbs
 * and pronouns have to agree with their number, but its facts describe only the first agent. Any
 * fact may be missing, because other programs can write causes too.
 *
 * @param run the run of the waiting agents
 * @param now the current time, or the end of the wait if it is over, so that the text for a failed
 *     wait never changes
 * @param over whether the wait has ended
 */
record CauseText(
    CauseFacts cause, Severity severity, Optional<String> run, Instant now, boolean over) {

  /** The actor in records that agent-sync writes on its own, for example after a reboot. */
  private static final String NO_OPERATOR = "agent-sync";

  /** Returns what is wrong. It must not vary with time, as callers use it to detect repeats. */
  String message() {
    String agents = agents();
    String has = agents + agree(" has", " have");
    String was = agents + agree(" was", " were");
    String is = agents + " " + be();
    String action = say(" (%s)", Fact.ACTION);
    return switch (cause.kind()) {
      case NEEDS_PERSON ->
          agents
              + (over ? " needed" : agree(" needs", " need"))
              + " input from a person"
              + say(" (%s)", Fact.TEXT);
      case DEADLOCK ->
          "%s: %s waiting for each other"
              .formatted(over || severity == Severity.ERROR ? "deadlock" : "possible deadlock", is);
      case DIED -> agents + " died";
      case FAILED -> has + " failed" + say(" (%s)", Fact.TEXT);
      case DIED_WAITING -> agents + " died after arriving" + say(" at %s", Fact.POINT);
      case LEFT -> agents + " left without arriving";
      // An agent may work for a long time before it first uses a sync point.
      case NEVER_STARTED ->
          over
              ? was + " never seen"
              : severity == Severity.INFO ? has + " not been seen yet" : was + " never started";
      case MISSPELT_AGENT ->
          agents + agree(" may be a typo", " may be typos") + say(" for %s", Fact.NAME);
      case MISSPELT_SYNC_POINT ->
          "%s and %s look like two spellings of one sync point"
              .formatted(fact(Fact.POINT), fact(Fact.NAME));
      case DIFFERENT_SETS ->
          "%s refused for expecting a different %s".formatted(was, sameTeam() ? "quorum" : "team");
      case FAILS_REPEATEDLY -> (over ? agents : has) + " repeatedly failed to arrive";
      case TIMEOUT_TOO_SHORT -> "the timeout %s too short for %s".formatted(isOrWas(), agents);
      case DEADLINE_PASSED -> agents + " did not arrive in time" + action;
      case DEADLINE_NEAR -> agents + " may miss the deadline" + action;
      case SILENT -> agents + " stopped sending heartbeats" + action;
      case BUSY -> has + " not arrived yet" + action;
      case ABORTED -> "aborted" + say(" by %s", Fact.NAME);
      case DAMAGED -> fact(Fact.POINT) + " has damaged records";
      case OTHER_RUN -> is + " in a different run";
      case RUN_USED_AGAIN -> "run %s is being reused".formatted(run.orElse("?"));
      case GONE_ON -> "%s arrived earlier but %s no longer waiting".formatted(agents, be());
      case STOPPED -> is + " suspended";
      case DUPLICATE_AGENT ->
          "more than one process arrived as "
              + fact(Fact.NAME)
              + (isItsOwnCopy() ? "" : ", while " + agents + " never arrived");
      case WAITS_FOR_ITSELF ->
          one()
              ? "%s and %s look like two spellings of one agent".formatted(fact(Fact.NAME), agents)
              : "%s look like other spellings of %s".formatted(agents, fact(Fact.NAME));
    };
  }

  /** Returns the facts that support the message. */
  String evidence() {
    String agent = first();
    String since = when(Fact.SINCE);
    String process =
        (cause.agents().isEmpty() ? "the" : "the " + agent)
            + " process"
            + say(" (%s)", Fact.PROCESS);
    String action = say("; last action: %s", Fact.ACTION);
    return switch (cause.kind()) {
      case NEEDS_PERSON ->
          agent + " asked" + since + (over ? " and got no response" : " and has had no response");
      case DEADLOCK ->
          "each %s blocked at a sync point that needs %s"
              .formatted(isOrWas(), cause.agents().size() == 2 ? "the other" : "one of the others");
      case DIED -> process + death() + say("; error: %s", Fact.TEXT) + action;
      case FAILED ->
          agent
              + " reported "
              + (has(Fact.GENERATION) ? "status FAILED" : "an error")
              + say(" at %s", Fact.POINT)
              + since
              + action;
      case DIED_WAITING ->
          agree(
              "its process is no longer running, but its arrival still counts",
              "their processes are no longer running, but their arrivals still count");
      case LEFT -> agent + " was deregistered" + since + action;
      case NEVER_STARTED, DEADLINE_PASSED, DEADLINE_NEAR, BUSY -> lastSign();
      case MISSPELT_AGENT ->
          "no agent named %s has been seen, but %s has".formatted(agent, fact(Fact.NAME));
      case MISSPELT_SYNC_POINT -> "both require the same team {%s}".formatted(fact(Fact.TEAM));
      case DIFFERENT_SETS ->
          sameTeam()
              ? "%s and the others agree on the team {%s}, but not on the quorum"
                  .formatted(agent, fact(Fact.TEAM))
              : "%s expected {%s}, but the others expected {%s}"
                  .formatted(agent, fact(Fact.NAMES), fact(Fact.TEAM));
      case FAILS_REPEATEDLY ->
          "%s was missing from %s failed generations in a row; %s%s"
              .formatted(agent, fact(Fact.COUNT), lastSign(), action);
      case TIMEOUT_TOO_SHORT ->
          "%s usually takes %s, but the timeout %s %s"
              .formatted(fact(Fact.POINT), length(Fact.USUAL), isOrWas(), length(Fact.TIMEOUT));
      case SILENT -> agent + say(" (%s)", Fact.PROCESS) + " sent its last heartbeat" + since;
      case ABORTED, DAMAGED -> Phrases.reason(cause.get(Fact.TEXT));
      case OTHER_RUN ->
          "%s arrived at %s %s%s, but the waiting agents %s %s"
              .formatted(
                  agent,
                  fact(Fact.POINT),
                  place(cause.get(Fact.RUN)),
                  since,
                  over ? "were" : "are",
                  place(run));
      case RUN_USED_AGAIN ->
          "%s already completed %s%s, so it received that outcome and its payloads without waiting"
              .formatted(agent, fact(Fact.POINT), since);
      case GONE_ON -> earlierWait();
      case STOPPED ->
          process
              + " was stopped, for example by Ctrl-Z or by reading from the terminal in the background"
              + action;
      case DUPLICATE_AGENT ->
          "several processes%s share that name, and only the last payload counts"
              .formatted(say(" (%s)", Fact.PROCESS));
      case WAITS_FOR_ITSELF ->
          "%s has arrived, but no agent named %s has been seen".formatted(fact(Fact.NAME), agent);
    };
  }

  /** Returns the next step, or an empty string if only a command can help. */
  String advice() {
    String agents = agents();
    String located = agents + agree(say(" (%s)", Fact.PROCESS), "");
    String them = agree("it", "them");
    String step =
        switch (cause.kind()) {
          case NEEDS_PERSON -> "Respond to " + located;
          case DIED -> "Restart " + agents;
          case LEFT ->
              "Restart %s and make sure that %s before exiting"
                  .formatted(agents, agree("it arrives", "they arrive"));
          case FAILED -> "Fix the error and restart " + agents;
          case DIED_WAITING -> "Restart %s; the others will continue either way".formatted(agents);
          case FAILS_REPEATEDLY ->
              "Check whether %s %s hanging or skipping this sync point. Restart %s or remove %s from the team"
                  .formatted(located, agree("is", "are"), them, them);
          case NEVER_STARTED ->
              "Start "
                  + agents
                  + (over
                      ? " with this store%s (or use a longer timeout if %s already running)"
                          .formatted(
                              run.map(name -> " in run " + name).orElse(""),
                              agree(agents + " is", "they are"))
                      : "");
          case MISSPELT_AGENT ->
              one()
                  ? "Use the same name in every agent, either %s or %s"
                      .formatted(agents, fact(Fact.NAME))
                  : "Use the same name for %s in every agent".formatted(fact(Fact.NAME));
          case MISSPELT_SYNC_POINT, WAITS_FOR_ITSELF -> "Use the same spelling in every agent";
          case DIFFERENT_SETS ->
              "Give every agent the same %s and restart %s".formatted(disputedSetting(), agents);
          case SILENT ->
              "Check whether %s %s hanging. If so, restart %s"
                  .formatted(located, agree("is", "are"), them);
          case BUSY -> "Wait for " + agents;
          case ABORTED ->
              cause
                  .get(Fact.NAME)
                  .filter(actor -> !actor.equals(NO_OPERATOR))
                  .map("Check with %s that it is safe to continue"::formatted)
                  .orElse("Check that it is safe to continue");
          case OTHER_RUN -> "Give every agent the same run (AGENT_SYNC_RUN or --run)";
          case RUN_USED_AGAIN ->
              "Unless this is a restart, give each job its own run name, such as one that includes the date";
          case GONE_ON ->
              over && fact(Fact.OUTCOME).equals(SyncOutcome.WITHDRAWN.name())
                  ? "Make sure that %s %s not canceled while waiting"
                      .formatted(agents, agree("is", "are"))
                  : over
                      ? "Start the agents closer together or use a longer timeout"
                      : "Have %s retry".formatted(agents);
          case STOPPED ->
              "Resume %s with fg or with %s"
                  .formatted(
                      first(),
                      cause
                          .get(Fact.PROCESS)
                          .map(label -> label.replaceFirst("^pid (\\d+)", "\"kill -CONT $1\""))
                          .orElse("kill -CONT"));
          case DUPLICATE_AGENT -> "Give each process its own agent name, or each job its own run";
          case DEADLINE_PASSED, TIMEOUT_TOO_SHORT -> over ? "Use a longer timeout" : "";
          case DEADLOCK ->
              over
                  ? "Make sure that all agents use these sync points in the same order and the same number of times"
                  : "";
          case DEADLINE_NEAR, DAMAGED -> "";
        };
    return step.isEmpty()
        ? ""
        : step + (over && severity == Severity.ERROR ? ", then retry." : ".");
  }

  /** Returns the first sentence of the advice for a refused agent. */
  String sameSetting() {
    return "Give every agent the same %s.".formatted(disputedSetting());
  }

  /** Returns what a refused agent and the others disagree on. */
  String disputedSetting() {
    if (sameTeam()) {
      return "quorum";
    }
    // Naming only part of the team is allowed, so the quorum must have differed as well.
    return names(Fact.TEAM).containsAll(names(Fact.NAMES)) ? "team and quorum" : "team";
  }

  /** Returns whether the refused agent belongs to the team, or true if that is unknown. */
  boolean refusedAgentIsRequired() {
    return names(Fact.TEAM).contains(first()) || fact(Fact.TEAM).endsWith("...");
  }

  /** Returns the member of the team whose name is close to the name of the refused agent. */
  Optional<String> similarTeamMember() {
    return NearNames.of(first(), names(Fact.TEAM)).stream()
        .filter(member -> !names(Fact.NAMES).contains(member))
        .findFirst();
  }

  private List<String> names(Fact fact) {
    return List.of(fact(fact).split(", ", -1));
  }

  /** Returns one sentence for each wait that the cause leads to. */
  List<String> waits() {
    return cause.waits().stream()
        .map(
            wait ->
                "%s %s at %s for %s"
                    .formatted(
                        some(wait.arrived()),
                        over ? "waited" : wait.arrived().size() == 1 ? "is waiting" : "are waiting",
                        wait.syncId(),
                        some(wait.missing())))
        .toList();
  }

  private String death() {
    if (has(Fact.EXIT)) {
      String uptime =
          instant(Fact.BEGAN)
              .flatMap(
                  start ->
                      instant(Fact.SINCE)
                          .map(end -> ", after running for " + Phrases.since(start, end)))
              .orElse("");
      return " ended with exit code " + fact(Fact.EXIT) + commaAndWhen() + uptime;
    }
    return " is no longer running"
        + (has(Fact.SINCE) ? "; last seen" + say(" at %s", Fact.POINT) + lastSeen() : "");
  }

  private String lastSign() {
    if (has(Fact.POINT)) {
      return "%s is not registered and was last seen at %s%s"
          .formatted(first(), fact(Fact.POINT), when(Fact.SINCE));
    }
    if (has(Fact.SINCE)) {
      String agent = first() + say(" (%s)", Fact.PROCESS);
      if (when(Fact.BEGAN).isEmpty()) {
        return agent + " was last seen" + lastSeen();
      }
      String seen = when(Fact.SINCE, "the end");
      return "%s started%s and was last seen%s"
          .formatted(agent, when(Fact.BEGAN), seen.isEmpty() ? " at the end" : seen);
    }
    return cause.kind() == CauseKind.DEADLINE_PASSED
        ? "nothing else is known about " + agents()
        : "there %s no record of %s in the registry or at any other sync point"
            .formatted(isOrWas(), agents());
  }

  private String earlierWait() {
    String generation = "generation %s of %s".formatted(fact(Fact.GENERATION), fact(Fact.POINT));
    String outcome = fact(Fact.OUTCOME);
    if (outcome.equals(SyncOutcome.WITHDRAWN.name())) {
      return "%s was canceled or gave up in %s%s".formatted(first(), generation, when(Fact.SINCE));
    }
    // The agents that were missing are not the reason for an abort, so naming them would mislead.
    boolean named =
        !outcome.equals(SyncOutcome.ABORTED.name()) && !cause.get(Fact.NAMES).orElse("").isEmpty();
    String awaited = named ? " for " + Phrases.and(names(Fact.NAMES)) : "";
    return "%s waited%s in %s, which ended with %s%s"
        .formatted(first(), awaited, generation, outcome, when(Fact.SINCE));
  }

  private boolean sameTeam() {
    return cause.get(Fact.NAMES).equals(cause.get(Fact.TEAM)) && !fact(Fact.TEAM).endsWith("...");
  }

  private boolean isItsOwnCopy() {
    return cause.agents().contains(fact(Fact.NAME));
  }

  private static String place(Optional<String> run) {
    return run.map(name -> "in run " + name).orElse("outside any run");
  }

  String agents() {
    return some(cause.agents(), number(Fact.MORE));
  }

  private boolean one() {
    return cause.agents().size() + number(Fact.MORE) == 1;
  }

  /** Picks the form that agrees with the number of agents. */
  private String agree(String singular, String plural) {
    return one() ? singular : plural;
  }

  /** Returns the form of "to be" that agrees with the agents and the tense. */
  private String be() {
    return over ? agree("was", "were") : agree("is", "are");
  }

  private String isOrWas() {
    return over ? "was" : "is";
  }

  private String first() {
    return cause.agents().stream().findFirst().orElse("an agent");
  }

  private boolean has(Fact fact) {
    return cause.get(fact).isPresent();
  }

  private String fact(Fact fact) {
    return cause.get(fact).orElse("?");
  }

  /** Inserts a fact into a phrase, or returns an empty string if the fact is missing. */
  private String say(String words, Fact fact) {
    return cause
        .get(fact)
        .filter(text -> !text.isEmpty())
        .map(text -> words.replace("%s", text))
        .orElse("");
  }

  /** Returns a phrase such as {@code " 5s ago"}, or an empty string if the time is unknown. */
  private String when(Fact fact) {
    return when(fact, "this wait ended");
  }

  private String when(Fact fact, String end) {
    return instant(fact)
        .filter(then -> !over || then.isBefore(now))
        .map(then -> " " + Phrases.since(then, now) + (over ? " before " + end : " ago"))
        .orElse("");
  }

  /** An agent that is running may have been seen just as the wait ended. */
  private String lastSeen() {
    String seen = when(Fact.SINCE);
    return seen.isEmpty() && over ? " when this wait ended" : seen;
  }

  private String commaAndWhen() {
    return when(Fact.SINCE).replaceFirst("^ ", ", ");
  }

  private Optional<Instant> instant(Fact fact) {
    try {
      return cause.get(fact).map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private String length(Fact fact) {
    return time(Duration.ofMillis(number(fact)));
  }

  long number(Fact fact) {
    return cause
        .get(fact)
        .filter(text -> text.matches("\\d{1,15}"))
        .map(Long::parseLong)
        .orElse(0L);
  }
}
