package io.agentsync.internal.diagnosis;

import static io.agentsync.internal.diagnosis.Phrases.some;
import static io.agentsync.internal.diagnosis.Phrases.time;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * Makes the sentences of a cause: what it is, what proves it, and what to do. Any fact may be
 * missing, as other programs may write causes.
 *
 * @param run the run of the waiting agents
 * @param now the present, or the end of a wait that is over: so its sentences never change
 */
record CauseText(
    CauseFacts cause, Severity severity, Optional<String> run, Instant now, boolean over) {

  String message() {
    String agents = agents();
    boolean one = cause.agents().size() == 1;
    String has = agents + (one ? " has" : " have");
    String was = agents + (one ? " was" : " were");
    String is = over ? was : agents + (one ? " is" : " are");
    String action = say(" (%s)", Fact.ACTION);
    return switch (cause.kind()) {
      case NEEDS_PERSON ->
          agents
              + (over ? " needed" : one ? " needs" : " need")
              + " a person"
              + say(" (%s)", Fact.TEXT);
      case DEADLOCK ->
          agents
              + (over ? " waited" : severity == Severity.ERROR ? " wait" : " may wait")
              + " for each other";
      case DIED -> agents + " died";
      case FAILED -> has + " failed" + say(" (%s)", Fact.TEXT);
      case DIED_WAITING -> agents + " died after arriving" + say(" at %s", Fact.POINT);
      case LEFT -> has + " left";
      // An agent may be at work for long before it uses a sync point for the first time.
      case NEVER_STARTED ->
          over
              ? was + " never seen"
              : severity == Severity.INFO ? has + " not been seen yet" : was + " never started";
      case MISSPELT_AGENT -> agents + " may be misspelt" + say(" (is it %s?)", Fact.NAME);
      case MISSPELT_SYNC_POINT ->
          "%s and %s look like one sync point".formatted(fact(Fact.POINT), fact(Fact.NAME));
      case DIFFERENT_SETS ->
          "%s expected %s, and %s refused"
              .formatted(
                  agents, sameTeam() ? "another quorum" : "other agents", one ? "was" : "were");
      case FAILS_REPEATEDLY -> is + " missing again and again";
      case TIMEOUT_TOO_SHORT -> (over ? agents + " had" : has) + " too little time";
      case DEADLINE_PASSED -> agents + " did not arrive in time" + action;
      case DEADLINE_NEAR -> agents + " may miss the deadline" + action;
      case SILENT -> has + " been silent" + action;
      case BUSY -> has + " not arrived yet" + action;
      case ABORTED -> "aborted" + say(" by %s", Fact.NAME);
      case DAMAGED -> fact(Fact.POINT) + " has damaged records";
      case OTHER_RUN -> is + " in another run";
      case RUN_USED_AGAIN -> "the run %s is used again".formatted(run.orElse("?"));
      case GONE_ON -> has + " gone on";
      case STOPPED -> is + " stopped";
      case DUPLICATE_AGENT ->
          fact(Fact.NAME) + " has arrived twice" + (isItsOwnCopy() ? "" : ", " + agents + " never");
      case WAITS_FOR_ITSELF -> "%s and %s look like one agent".formatted(fact(Fact.NAME), agents);
    };
  }

  String evidence() {
    String agent = first();
    String since = when(Fact.SINCE);
    String process = "the process of " + agent + say(" (%s)", Fact.PROCESS);
    String action = say("; last action: %s", Fact.ACTION);
    return switch (cause.kind()) {
      case NEEDS_PERSON -> agent + " asked" + since + ", and got no answer";
      case DEADLOCK ->
          "each of them %s at a sync point that needs another one"
              .formatted(over ? "was" : "waits");
      case DIED -> process + death() + say("; its error: %s", Fact.TEXT) + action;
      case FAILED ->
          agent
              + " reported "
              + (has(Fact.GENERATION) ? "status FAILED" : "an error")
              + say(" at %s", Fact.POINT)
              + since
              + action;
      case DIED_WAITING -> "the process is gone; the arrival still counts";
      case LEFT -> "the registration of " + agent + " ended" + since + action;
      case NEVER_STARTED, DEADLINE_PASSED, DEADLINE_NEAR, BUSY -> lastSign();
      case MISSPELT_AGENT ->
          "no agent has used the name %s, but %s has".formatted(agent, fact(Fact.NAME));
      case MISSPELT_SYNC_POINT -> "both require the agents " + fact(Fact.TEAM);
      case DIFFERENT_SETS ->
          sameTeam()
              ? "%s and the others name the same team {%s}, but different quorums"
                  .formatted(agent, fact(Fact.TEAM))
              : "%s came with {%s}, the others with {%s}"
                  .formatted(agent, fact(Fact.NAMES), fact(Fact.TEAM));
      case FAILS_REPEATEDLY ->
          "%s was missing in %s failed generations in a row; %s%s"
              .formatted(agent, fact(Fact.COUNT), lastSign(), action);
      case TIMEOUT_TOO_SHORT ->
          "%s usually takes %s; the timeout %s %s"
              .formatted(
                  fact(Fact.POINT), length(Fact.USUAL), over ? "was" : "is", length(Fact.TIMEOUT));
      case SILENT -> agent + say(" (%s)", Fact.PROCESS) + " sent its last heartbeat" + since;
      case ABORTED, DAMAGED -> Phrases.reason(cause.get(Fact.TEXT));
      case OTHER_RUN ->
          "%s arrived at %s %s%s; this wait %s %s"
              .formatted(
                  agent,
                  fact(Fact.POINT),
                  place(cause.get(Fact.RUN)),
                  since,
                  over ? "was" : "is",
                  place(run));
      case RUN_USED_AGAIN ->
          "%s completed %s%s, and has got that outcome and data without waiting"
              .formatted(agent, fact(Fact.POINT), since);
      case GONE_ON -> earlierWait();
      case STOPPED ->
          process
              + " was suspended, as by Ctrl-Z or by reading the terminal in the background"
              + action;
      case DUPLICATE_AGENT ->
          "several processes%s use that name, and only the data of the last one counts"
              .formatted(say(" (%s)", Fact.PROCESS));
      case WAITS_FOR_ITSELF ->
          "%s is there, and no other process has used the name %s"
              .formatted(fact(Fact.NAME), agent);
    };
  }

  /** Returns the next step; empty if only a command helps. */
  String advice() {
    String agents = agents();
    String located = agents + (cause.agents().size() == 1 ? say(" (%s)", Fact.PROCESS) : "");
    String step =
        switch (cause.kind()) {
          case NEEDS_PERSON -> "Answer " + located;
          case DIED -> "Start %s again".formatted(agents);
          case LEFT -> "Start %s again, and let it arrive before it ends".formatted(agents);
          case FAILED -> "Mend that error and start %s again".formatted(agents);
          case DIED_WAITING ->
              "Start %s again; the others continue without its help".formatted(agents);
          case FAILS_REPEATEDLY ->
              "Check whether %s hangs or skips this sync point; start it again or stop waiting for it"
                  .formatted(located);
          case NEVER_STARTED ->
              "Start "
                  + agents
                  + (over
                      ? " with this store%s (if it does run, use a longer timeout)"
                          .formatted(run.map(name -> " in run " + name).orElse(""))
                      : "");
          case MISSPELT_AGENT ->
              "Use either %s or %s in all agents".formatted(agents, fact(Fact.NAME));
          case MISSPELT_SYNC_POINT, WAITS_FOR_ITSELF -> "Use one spelling in all agents";
          case DIFFERENT_SETS ->
              "Give every agent the same %s and restart %s".formatted(disputedSetting(), agents);
          case SILENT -> "Check whether %s hangs, and if so start it again".formatted(located);
          case BUSY -> "Wait for " + agents;
          case ABORTED ->
              "Ask %s whether the agents may go on"
                  .formatted(cause.get(Fact.NAME).orElse("the operator"));
          case OTHER_RUN -> "Give all agents the same run (AGENT_SYNC_RUN or --run)";
          case RUN_USED_AGAIN ->
              "Unless this is a restart, use a new run for each job, such as a name with the date";
          case GONE_ON ->
              over && fact(Fact.OUTCOME).equals(SyncOutcome.WITHDRAWN.name())
                  ? "Keep %s from being cancelled while it waits".formatted(agents)
                  : over
                      ? "Start %s and the others closer together or use a longer timeout"
                          .formatted(agents)
                      : "Let %s call again".formatted(agents);
          case STOPPED ->
              "Continue %s by fg or by %s"
                  .formatted(
                      first(), fact(Fact.PROCESS).replaceFirst("^pid (\\d+)", "\"kill -CONT $1\""));
          case DUPLICATE_AGENT -> "Give each process its own name, or each job its own run";
          case DEADLINE_PASSED, TIMEOUT_TOO_SHORT -> over ? "Use a longer timeout" : "";
          case DEADLOCK ->
              over
                  ? "Make sure that all agents use these sync points in the same order and the same number of times"
                  : "";
          case DEADLINE_NEAR, DAMAGED -> "";
        };
    return step.isEmpty()
        ? ""
        : step + (over && severity == Severity.ERROR ? ", then call again." : ".");
  }

  /** Returns the sentence with which the advice after a refusal begins. */
  String sameSetting() {
    return "Give every agent the same %s.".formatted(disputedSetting());
  }

  /** Returns what a refused agent and the others disagree on. */
  String disputedSetting() {
    if (sameTeam()) {
      return "quorum";
    }
    // An agent may name a part of the team, so such an agent was refused for its quorum.
    return names(Fact.TEAM).containsAll(names(Fact.NAMES)) ? "team and quorum" : "team";
  }

  /** Returns whether the team has a place for the refused agent; true if that is not known. */
  boolean refusedAgentIsRequired() {
    return names(Fact.TEAM).contains(first()) || fact(Fact.TEAM).endsWith("...");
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
                        over ? "waited" : wait.arrived().size() == 1 ? "waits" : "wait",
                        wait.syncId(),
                        some(wait.missing())))
        .toList();
  }

  private String death() {
    if (has(Fact.EXIT)) {
      String lived =
          instant(Fact.BEGAN)
              .flatMap(
                  start ->
                      instant(Fact.SINCE)
                          .map(end -> ", after running for " + Phrases.since(start, end)))
              .orElse("");
      return " ended with exit code " + fact(Fact.EXIT) + commaAndWhen() + lived;
    }
    return " is gone"
        + (has(Fact.SINCE) ? "; last seen" + say(" at %s", Fact.POINT) + when(Fact.SINCE) : "");
  }

  private String lastSign() {
    if (has(Fact.POINT)) {
      return "%s arrived at %s%s; it is not registered"
          .formatted(first(), fact(Fact.POINT), when(Fact.SINCE));
    }
    if (has(Fact.SINCE)) {
      return first()
          + say(" (%s)", Fact.PROCESS)
          + (has(Fact.BEGAN) ? " was started" + when(Fact.BEGAN) + ", and" : " was")
          + " last seen"
          + when(Fact.SINCE);
    }
    return cause.kind() == CauseKind.DEADLINE_PASSED
        ? "nothing more is known of " + agents()
        : "neither the registry nor another sync point shows " + agents();
  }

  private String earlierWait() {
    String generation = "generation %s of %s".formatted(fact(Fact.GENERATION), fact(Fact.POINT));
    String outcome = fact(Fact.OUTCOME);
    return outcome.equals(SyncOutcome.WITHDRAWN.name())
        ? "%s was cancelled or gave up in %s%s".formatted(first(), generation, when(Fact.SINCE))
        : "%s waited in %s, which ended as %s%s%s"
            .formatted(
                first(), generation, outcome, say(" without %s", Fact.NAMES), commaAndWhen());
  }

  private boolean sameTeam() {
    return cause.get(Fact.NAMES).equals(cause.get(Fact.TEAM)) && !fact(Fact.TEAM).endsWith("...");
  }

  private boolean isItsOwnCopy() {
    return cause.agents().contains(fact(Fact.NAME));
  }

  private static String place(Optional<String> run) {
    return run.map(name -> "in run " + name).orElse("without a run");
  }

  String agents() {
    return some(cause.agents(), number(Fact.MORE));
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

  /** Returns words around a fact; nothing if it is missing. */
  private String say(String words, Fact fact) {
    return cause
        .get(fact)
        .filter(text -> !text.isEmpty())
        .map(text -> words.replace("%s", text))
        .orElse("");
  }

  /** Returns how long before a time was, with a blank in front. */
  private String when(Fact fact) {
    return instant(fact)
        .filter(then -> !over || then.isBefore(now))
        .map(then -> " " + Phrases.since(then, now) + (over ? " before this wait ended" : " ago"))
        .orElse("");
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
