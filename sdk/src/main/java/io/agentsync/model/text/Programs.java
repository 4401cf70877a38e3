package io.agentsync.model.text;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says how the program that runs under {@code resume} is known in the store, and how the processes
 * that it starts find out about it (JOB-10).
 */
public final class Programs {

  /** The agent that stands for a job's program. */
  public static final String AGENT = "resume:lead";

  /**
   * Lists the enclosing calls of {@code resume}, the outermost first, as {@code JOB=MILLIS}. Facts
   * about a call follow it as {@code NAME:WORD}.
   */
  public static final String VARIABLE = "AGENT_SYNC_RESUMED";

  /** A word in {@link #VARIABLE} that follows a call with {@code -q}. */
  private static final String QUIET = "quiet";

  /** Precedes the ID of its gather in the name of the agent that stands for a batch. */
  public static final String BATCH = "fanout:";

  private Programs() {}

  /** Returns the agent for a call inside other calls, which would otherwise wait for them. */
  public static String agent(int enclosing) {
    return enclosing == 0 ? AGENT : AGENT + "-" + (enclosing + 1);
  }

  /** Returns whether an agent stands for a call inside another one. */
  public static boolean isNested(String agent) {
    return agent.startsWith(AGENT + "-");
  }

  /** Returns whether an agent stands for a program under {@code resume}, or for a batch. */
  public static boolean standsForProgram(String agent) {
    return agent.equals(AGENT) || isNested(agent) || agent.startsWith(BATCH);
  }

  /** Returns what a sentence about a job calls one of its agents. */
  public static String inWords(String agent) {
    return standsForProgram(agent) ? "its program" : agent;
  }

  /** Returns the words that follow a program's death if it has also died in the runs before. */
  public static String afterDeath(int inARow) {
    return inARow < 2 ? "" : ", and has now died %d times in a row".formatted(inARow);
  }

  /** Tells a child process that it runs under {@code resume}, since a time on the store's clock. */
  public static void export(Map<String, String> environment, String job, Instant since) {
    environment.merge(
        VARIABLE, job + "=" + since.toEpochMilli(), (outer, own) -> outer + " " + own);
  }

  /** Tells a child process that its {@code resume} has {@code -q}. Call {@link #export} first. */
  public static void exportQuiet(Map<String, String> environment) {
    environment.merge(VARIABLE, QUIET, (calls, word) -> calls + " " + word);
  }

  /** Tells a child process a fact about its {@code resume}. Call {@link #export} first. */
  public static void exportFact(Map<String, String> environment, String name, String word) {
    environment.merge(VARIABLE, name + ":" + word, (calls, fact) -> calls + " " + fact);
  }

  /** Returns the facts of each enclosing call, the outermost first, or of the calls for one job. */
  public static List<Map<String, String>> facts(String variable, Optional<String> job) {
    List<Map<String, String>> calls = new ArrayList<>();
    Map<String, String> facts = new HashMap<>();
    for (String word : variable.split(" ", -1)) {
      String[] parts = word.split(word.contains("=") ? "=" : ":", 2);
      if (word.contains("=")) {
        facts = new HashMap<>();
        if (job.map(parts[0]::equals).orElse(true)) {
          calls.add(facts);
        }
      } else if (parts.length == 2) {
        facts.put(parts[0], parts[1]);
      }
    }
    return calls;
  }

  /** Returns whether an enclosing call has {@code -q}, given the value of the variable. */
  public static boolean isQuiet(String variable) {
    return List.of(variable.split(" ", -1)).contains(QUIET);
  }

  /** Returns when each of a job's enclosing calls began, given the value of the variable. */
  public static List<Instant> enclosing(String variable, String job) {
    List<Instant> starts = new ArrayList<>();
    for (String call : variable.split(" ", -1)) {
      String millis = call.startsWith(job + "=") ? call.substring(job.length() + 1) : "";
      if (millis.matches("\\d{1,18}")) {
        starts.add(Instant.ofEpochMilli(Long.parseLong(millis)));
      }
    }
    return starts;
  }
}
