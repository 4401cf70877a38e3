package io.agentsync.internal.syncpoint;

import io.agentsync.model.CauseKind;
import io.agentsync.model.Names;
import io.agentsync.model.SyncStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cause as journals keep it: its kind, its agents, and the facts that prove it (SP-21). This is
 * only a format: the diagnosis works with typed reasons, which {@code StoredReasons} converts.
 *
 * @param agents the agents that cause it, sorted
 * @param facts the facts about the first of them
 * @param waits the waits that it leads to, the nearest first
 */
public record CauseFacts(
    CauseKind kind, Set<String> agents, Map<Fact, String> facts, List<Wait> waits) {

  private static final int LONGEST_FACT = 200;

  /** Two facts of this size leave room for the rest of a cause. */
  public static final int FACT_BYTES = 3 * LONGEST_FACT;

  /** How much of its beginning a description keeps if it is too long. */
  private static final int DESCRIPTION_START = 30;

  /** The facts to leave out if they would leave no room for an agent, the least useful first. */
  private static final List<Fact> DISPENSABLE =
      List.of(
          Fact.OTHERS,
          Fact.MARKS,
          Fact.LACKED,
          Fact.BEFORE_RESTART,
          Fact.REPORTED,
          Fact.ACTION,
          Fact.STALL,
          Fact.FRAME,
          Fact.REJECTED,
          Fact.FAILURES);

  /** Leaves room for the names of the fields in 2 KB. */
  private static final int MOST_BYTES = 1_700;

  /** The facts; {@code shared-state/README.md} says what each of them means. */
  public enum Fact {
    SINCE,
    BEGAN,
    PROCESS,
    EXIT,
    ACTION,
    TEXT,
    POINT,
    RUN,
    GENERATION,
    OUTCOME,
    NAME,
    NAMES,
    TEAM,
    COUNT,
    USUAL,
    TIMEOUT,
    MORE,
    OTHERS,
    PROGRESS,
    ACTIVITY,
    OBSERVED,
    STEP,
    EXPECTED,
    LONGEST,
    ALARM,
    REJECTED,
    LATE,
    POOL,
    CRASHES,
    EXITS,
    RESTARTED,
    FOREIGN,
    PAUSED,
    OUTAGE,
    GATHER,
    EXTRA,
    OMITTED,
    CANCELED,
    JOB,
    QUEUED,
    STALL,
    FRAME,
    STDERR,
    RETRY,
    STOPPED,
    RESTART,
    FINISHED,
    LIMIT,
    MARKS,
    PHASE,
    ORPHANED,
    MORTAL,
    SESSION,
    FIRST,
    SERIAL,
    BEHIND,
    MISSED,
    THREAD,
    INTERRUPTED,
    REFUSED,
    STARTUP,
    PROOF,
    GUESS,
    ABOUT,
    FIGURE,
    FAILURES,
    STYLE,
    TOGETHER,
    UNTRIED,
    GAVE_UP,
    PASSED,
    PASSED_POINT,
    LACKED,
    REPORTED,
    ARRIVED,
    CREATED,
    BEFORE_RESTART,
    FAILED_AT,
    WRITTEN
  }

  /** The agents that wait at a sync point, and those that they wait for. */
  public record Wait(String syncId, Set<String> arrived, Set<String> missing) {
    public Wait {
      arrived = Names.sorted(arrived);
      missing = Names.sorted(missing);
    }

    public static Wait at(SyncStatus point) {
      return new Wait(point.syncId(), point.arrived(), point.missing());
    }
  }

  public CauseFacts {
    agents = Names.sorted(agents);
    facts = Collections.unmodifiableMap(new TreeMap<>(facts));
    waits = List.copyOf(waits);
  }

  public static CauseFacts of(CauseKind kind, Set<String> agents) {
    return new CauseFacts(kind, agents, Map.of(), List.of());
  }

  public Optional<String> get(Fact fact) {
    return Optional.ofNullable(facts.get(fact));
  }

  /** Returns whether an agent is to blame, or is waiting for one that is. */
  boolean involves(String agent) {
    return agents.contains(agent) || waits.stream().anyMatch(it -> it.arrived().contains(agent));
  }

  /** Leaves out the notes on the agents that are missing for other reasons. */
  CauseFacts withoutOtherAgents() {
    Map<Fact, String> own = new HashMap<>(facts);
    own.keySet().removeAll(Set.of(Fact.OTHERS, Fact.MARKS, Fact.FAILURES));
    return new CauseFacts(kind, agents, own, waits);
  }

  /** Adds a fact, as a {@link #line}. */
  public CauseFacts with(Fact fact, Object value) {
    return put(fact, line(value.toString()));
  }

  /** Adds a fact if it is known. */
  public CauseFacts with(Fact fact, Optional<?> value) {
    return value.isPresent() ? with(fact, value.get()) : this;
  }

  /** Adds a longer fact, as a {@link #description}. */
  public CauseFacts withDescription(Fact fact, String text) {
    return put(fact, description(text, FACT_BYTES));
  }

  /** Adds the text of an {@link #error}, if it is known. */
  public CauseFacts withError(Optional<String> text) {
    return text.map(it -> put(Fact.TEXT, error(it))).orElse(this);
  }

  /** Like {@link #line}, with room for a root cause that follows its wrapper. */
  public static String error(String text) {
    return beginning(text.replaceAll("\\s{2,}", " "), 2 * LONGEST_FACT, FACT_BYTES);
  }

  private CauseFacts put(Fact fact, String value) {
    Map<Fact, String> more = new HashMap<>(facts);
    more.put(fact, value);
    return new CauseFacts(kind, agents, more, waits);
  }

  /**
   * Returns a text on one line. If it does not fit, it loses its middle, as it may end with a stack
   * frame.
   */
  public static String description(String text, int room) {
    String shown = text;
    if (bytes(text) >= room) {
      String start = beginning(text, DESCRIPTION_START, room / 3);
      int from = text.length();
      while (bytes(start + text.substring(text.offsetByCodePoints(from, -1))) < room) {
        from = text.offsetByCodePoints(from, -1);
      }
      shown = start + text.substring(from);
    }
    return beginning(shown, room, room);
  }

  /** Returns the beginning of a text, on one line. */
  public static String line(String text) {
    return beginning(text, LONGEST_FACT, FACT_BYTES);
  }

  /** Returns as much of the beginning of a text as fits in some bytes, on one line. */
  public static String beginning(
      String text, int room) { // The last character may be escaped, and an ellipsis follows it.
    return beginning(text, room, bytes(text) < room ? room : room - 10);
  }

  private static String beginning(String text, int longest, int mostBytes) {
    StringBuilder line = new StringBuilder();
    int read = 0;
    int room = mostBytes;
    while (read < text.length() && read < longest && room > 0) {
      int c = text.codePointAt(read);
      read += Character.charCount(c);
      boolean shown = !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE;
      String piece =
          shown ? Character.toString(c) : Character.isWhitespace(c) ? " " : "\\u%04x".formatted(c);
      line.append(piece);
      room -= bytes(piece);
    }
    return line + (read < text.length() ? "..." : "");
  }

  /** Returns what fits into a record: without the last waits, and then without the last agents. */
  public CauseFacts shortened() {
    int needed = bytes(facts.values()) + bytes(agents.stream().limit(1).toList());
    for (Fact fact : DISPENSABLE) {
      if (needed > MOST_BYTES && facts.containsKey(fact)) {
        Map<Fact, String> fewer = new HashMap<>(facts);
        fewer.remove(fact);
        return new CauseFacts(kind, agents, fewer, waits).shortened();
      }
    }
    int room = MOST_BYTES - bytes(facts.values());
    Set<String> named = new TreeSet<>();
    for (String agent : agents) {
      room -= bytes(List.of(agent));
      if (room >= 0 || named.isEmpty()) {
        named.add(agent);
      }
    }
    List<Wait> kept = new ArrayList<>();
    for (Wait wait : waits) {
      room -= bytes(List.of("syncId", wait.syncId(), "arrived", "missing", "{[][]}"));
      room -= bytes(wait.arrived()) + bytes(wait.missing());
      if (room >= 0) {
        kept.add(wait);
      }
    }
    int more = agents.size() - named.size();
    CauseFacts fitting = new CauseFacts(kind, named, facts, kept);
    return more == 0 ? fitting : fitting.with(Fact.MORE, more);
  }

  private static int bytes(Collection<String> texts) {
    return texts.stream().mapToInt(text -> bytes(text) + "'',".length()).sum();
  }

  /** Returns the most bytes that a text takes in JSON. */
  public static int bytes(String text) {
    return text.chars().map(c -> c > '~' || c < ' ' ? 6 : c == '"' || c == '\\' ? 2 : 1).sum();
  }

  /** Returns whether this is the failure of an agent that {@code executeAll} was running. */
  boolean hasFailedUnderExecuteAll(String agent) {
    return kind == CauseKind.FAILED && facts.containsKey(Fact.TOGETHER) && agents.contains(agent);
  }
}
