package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words what a running agent is doing, and what to do about it, for any kind of cause. */
final class ProgressText {

  private ProgressText() {}

  /** Returns the agent's progress, its current step and its samples, or else when it was seen. */
  static String evidence(CauseText text) {
    List<String> clauses = new ArrayList<>(List.of(headline(text)));
    clauses.addAll(details(text));
    return String.join("; ", clauses);
  }

  private static String headline(CauseText text) {
    Optional<Instant> progress = text.instant(Fact.PROGRESS);
    Activity activity = Activity.in(text.cause());
    boolean neverProgressed = text.cause().get(Fact.PROGRESS).equals(text.cause().get(Fact.BEGAN));
    if (progress.isEmpty()
        || activity == Activity.DETACHED
        || (activity == Activity.UNKNOWN && neverProgressed)) {
      return RunningAgentText.lastSign(text);
    }
    String agent = text.first() + text.say(" (%s)", Fact.PROCESS);
    String pause = Phrases.since(progress.get(), text.now());
    String has = text.over() ? "had" : "has";
    if (activity == Activity.WORKING) {
      return "%s %s still working".formatted(agent, text.isOrWas());
    } else if (activity == Activity.ADVANCING || activity == Activity.REJECTED) {
      return "%s last made progress %s %s"
          .formatted(agent, pause, text.over() ? "before this wait ended" : "ago");
    }
    // Without a sample, the agent may well be working in silence.
    String verb = activity == Activity.UNKNOWN ? "reported" : "made";
    return "%s %s %s no progress for %s".formatted(agent, has, verb, pause);
  }

  /** Returns the clauses that follow one about the agent. */
  static List<String> details(CauseText text) {
    List<String> clauses = new ArrayList<>();
    text.cause()
        .get(Fact.REJECTED)
        .ifPresent(
            it ->
                clauses.add(
                    "its %s was rejected at %s"
                        .formatted(text.has(Fact.GATHER) ? "delivery" : "arrival", it)));
    text.cause().get(Fact.OBSERVED).ifPresent(clauses::add);
    Optional<String> taken =
        text.instant(Fact.STEP)
            .map(
                since ->
                    "its current step %s taken %s"
                        .formatted(text.over() ? "had" : "has", Phrases.since(since, text.now())));
    if (text.has(Fact.EXPECTED)) {
      taken.ifPresent(it -> clauses.add(it + " (expected: " + text.length(Fact.EXPECTED) + ")"));
      return clauses;
    }
    taken
        .filter(any -> text.has(Fact.OBSERVED) && beganBeforeThePause(text))
        .ifPresent(clauses::add);
    if (text.has(Fact.LONGEST) && Activity.in(text.cause()) != Activity.WORKING) {
      clauses.add("its longest earlier step took " + text.length(Fact.LONGEST));
    } else if (text.has(Fact.USUAL) && !text.has(Fact.TIMEOUT)) {
      clauses.add("the sync point usually takes " + text.length(Fact.USUAL));
    }
    return clauses;
  }

  /** Otherwise, the length of the pause has already said how long the step has taken. */
  private static boolean beganBeforeThePause(CauseText text) {
    Instant pauseBegan = text.instant(Fact.PROGRESS).orElse(text.now());
    return text.instant(Fact.STEP)
        .filter(since -> Duration.between(since, pauseBegan).compareTo(Progress.RECENT) > 0)
        .isPresent();
  }

  /**
   * Briefly describes a missing agent that the stored cause does not name. Returns empty if nothing
   * is known about the agent.
   */
  static Optional<String> inBrief(CauseFacts cause) {
    if (cause.agents().isEmpty()) {
      return cause.get(Fact.COUNT).map(count -> count + " more whose names are unknown");
    }
    String agents = Phrases.some(cause.agents());
    return cause
        .get(Fact.REJECTED)
        .map("its arrival was rejected at "::concat)
        .or(() -> cause.get(Fact.OBSERVED))
        .or(() -> Optional.of("making progress").filter(any -> Activity.in(cause).isProgress()))
        .map(what -> "%s (%s)".formatted(agents, what));
  }

  /**
   * Returns the next step.
   *
   * @param moreTime the advice to give if there is a sign of progress, and only then
   */
  static String advice(CauseText text, String moreTime) {
    String agents = text.agents();
    String are = text.agree(" is", " are");
    return switch (Activity.in(text.cause())) {
      // CPU time and output do not prove that the work is useful.
      case WORKING ->
          text.over() ? "Check that this is not an endless loop. " + moreTime : moreTime;
      case ADVANCING -> moreTime;
      case UNKNOWN -> howToGetEvidence(text);
      case DETACHED ->
          "Restarting %s while that process runs would do the work twice. Check on the process"
              .formatted(agents);
      case NETWORK ->
          "The other end of the connection may be slow or hung. Check the service that %s called"
              .formatted(agents);
      case SLEEP ->
          "The sleep may be intended, or part of an endless retry loop. Check why %s sleeping"
              .formatted(agents + are);
      case WAITING ->
          "Check what %s waiting for, which may be slow or hung"
              .formatted(text.agree(agents + are, "they are"));
      case SYNC_POINT ->
          "Find out where that thread is waiting. If it runs several agents, give each agent its own thread";
      case THREAD_ENDED ->
          "Unless another thread has taken over, find out why the thread ended and restart "
              + agents;
      case GARBAGE_COLLECTION ->
          "Restart %s with a larger heap (-Xmx), or look for a memory leak".formatted(agents);
      case LOCK -> "Find out which thread holds the lock, and why it is not released";
      case DEADLOCKED ->
          "Make sure that the threads take their locks in the same order and restart " + agents;
      case STANDARD_INPUT ->
          "Give %s the input, or close standard input by starting %s with < /dev/null"
              .formatted(agents, text.them());
      case PIPE -> "Check the process at the other end of the pipe";
      case FILE_LOCK -> "Have the process that holds the lock release it, or stop that process";
      case REJECTED ->
          "Correct the rejected call and have %s %s again".formatted(agents, text.arrive());
    };
  }

  private static String howToGetEvidence(CauseText text) {
    String how =
        text.has(Fact.PROGRESS) || text.has(Fact.BEGAN)
            ? "have %s report each step (Agent.doing in Java, or the status subcommand with --action)"
            : "register %s (as an Agent in Java, or with the exec subcommand)";
    return "Nothing shows whether %s working or hung. To find out, %s"
        .formatted(text.agentsAre(), how.formatted(text.them()));
  }
}
