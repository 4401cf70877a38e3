package io.agentsync.testkit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks what the members of a team and their supervisor have printed, in the order in which they
 * appended it to one file. It knows nothing of the store. A <i>step</i> is one phase of one round,
 * counted from 0.
 *
 * <p>A member's line starts with its process ID and its name, and continues as follows:
 *
 * <pre>
 * registered                                 it has the name, so any earlier process is replaced
 * begins process in round 7                  after joinPhases, and after each advance
 * sees process in round 7: collect {a=1-3}   what resultOf returns for a phase, or "nothing"
 * meets process in round 7                   before the pair's loop
 * met process in round 7: 7                  after it, with the number of the pair's meetings
 * finished process in round 7: 1-4           before each advance, with the payload if it has one
 * pauses                                     as the supervisor has asked
 * stops                                      it has learned that it was replaced
 * </pre>
 *
 * <p>The supervisor prints {@code frozen} in the name of a process that it has stopped in order to
 * replace it. It prints {@code team a,b} before it restarts the whole team with that list, at a
 * step that has not completed.
 */
final class SoakLedger {

  static final List<String> PHASES = List.of("collect", "process", "publish");

  private static final Pattern EVENT =
      Pattern.compile("(\\d+) (\\S+) (registered|frozen|pauses|stops)");
  private static final Pattern WORK =
      Pattern.compile(
          "(\\d+) (\\S+) (begins|sees|meets|met|finished) (%s) in round (\\d+)(?:: (.+))?"
              .formatted(String.join("|", PHASES)));
  private static final Pattern RESULT =
      Pattern.compile("(%s) (?:nothing|\\{(.*)})".formatted(String.join("|", PHASES)));
  private static final Pattern PAYLOAD = Pattern.compile("([^,=]+)=([^,]*)");
  private static final String NO_PAYLOAD = "";
  private static final long NONE = -1;

  /** What is known of one process of a member. */
  private static final class Life {
    private final String member;
    private long begun = NONE;
    private long finished = NONE;
    private int pauses;
    private boolean stopped;

    /** Whether it is frozen for a replacement, or has a successor. */
    private boolean retired;

    /** The only step that it may still begin once it is retired. */
    private long mayBegin = NONE;

    Life(String member) {
      this.member = member;
    }
  }

  /** One member's part in one step. */
  private record Part(String member, long step) {}

  private final Set<String> pair;

  /** The members, by the first step that they have to complete. */
  private final NavigableMap<Long, Set<String>> teams = new TreeMap<>();

  private final Map<Long, Life> lives = new HashMap<>();
  private final Map<String, Life> holders = new HashMap<>();
  private final Map<String, Long> begun = new HashMap<>();
  private final Set<Part> atMeeting = new HashSet<>();

  /** The payloads that may count for each part that has been finished. */
  private final Map<Part, Set<String>> produced = new HashMap<>();

  /** The parts for which a frozen process may still arrive when it thaws. */
  private final Set<Part> underWay = new HashSet<>();

  private final Map<Long, Map<String, String>> firstSeen = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private String line = "";
  private long lines;
  private long newest = NONE;

  SoakLedger(Collection<String> team, Set<String> pair) {
    this.pair = pair;
    teams.put(Long.MIN_VALUE, Set.copyOf(team));
  }

  void add(String next) {
    line = next;
    lines++;
    Matcher event = EVENT.matcher(line);
    Matcher work = WORK.matcher(line);
    if (line.startsWith("team ")) {
      teams.put(newest, Set.of(line.substring("team ".length()).split(",", -1)));
    } else if (event.matches()) {
      addEvent(Long.parseLong(event.group(1)), event.group(2), event.group(3));
    } else if (work.matches()) {
      addWork(work);
    } else {
      violation("is not a line of the ledger");
    }
  }

  private void addEvent(long pid, String member, String event) {
    if (event.equals("registered")) {
      Life life = new Life(member);
      lives.put(pid, life);
      Life earlier = holders.put(member, life);
      if (earlier != null) {
        retire(earlier);
      }
      return;
    }
    Life life = lives.get(pid);
    if (life == null) {
      violation("comes from a process that has not registered");
    } else if (event.equals("pauses")) {
      life.pauses++;
    } else if (event.equals("frozen")) {
      retire(life);
      if (life.finished == life.begun) {
        underWay.add(new Part(member, life.finished));
      }
    } else {
      life.stopped = true;
      if (!life.retired) {
        violation("stops although it has not been replaced");
      }
    }
  }

  /**
   * A process checks its name after its wait has completed, and then prints that it begins. It can
   * be between the two only if it is in {@code advance}, and the whole team has finished that step.
   */
  private void retire(Life life) {
    if (!life.retired && life.finished == life.begun && allHaveFinished(life.finished)) {
      life.mayBegin = life.finished + 1;
    }
    life.retired = true;
  }

  private void addWork(Matcher parts) {
    Life life = lives.get(Long.parseLong(parts.group(1)));
    if (life == null) {
      violation("comes from a process that has not registered");
      return;
    }
    String verb = parts.group(3);
    long round = Long.parseLong(parts.group(5));
    long step = (round - 1) * PHASES.size() + PHASES.indexOf(parts.group(4));
    String detail = Objects.requireNonNullElse(parts.group(6), "");
    if (verb.equals("sees")) {
      sees(step, detail);
      return;
    }
    if (life.retired) {
      // It cannot notice its successor before its next advance, but must not arrive there.
      if (verb.equals("begins") && step != life.mayBegin) {
        violation("begins a phase after it has been replaced");
      }
      return;
    }
    Part part = new Part(life.member, step);
    // The arrival of a thawed process can complete a step that its successor is repeating.
    if (step < newest && !underWay.contains(part)) {
      violation("works on a phase that has completed");
    }
    switch (verb) {
      case "begins" -> begins(life, step);
      case "meets" -> atMeeting.add(part);
      case "met" -> met(step, detail.equals(Long.toString(round)));
      default -> {
        life.finished = step;
        produced.computeIfAbsent(part, any -> new HashSet<>()).add(detail);
      }
    }
  }

  private void begins(Life life, long step) {
    if (step > 0 && !allHaveFinished(step - 1)) {
      violation("begins before all have finished the previous phase");
    }
    if (step <= life.begun || step < begun.getOrDefault(life.member, NONE)) {
      violation("repeats more than the current phase of a restarted member");
    }
    life.begun = step;
    begun.put(life.member, step);
    newest = Math.max(newest, step);
  }

  private void met(long step, boolean oncePerRound) {
    if (!pair.stream().allMatch(each -> atMeeting.contains(new Part(each, step)))) {
      violation("leaves the meeting before the whole pair has come");
    }
    if (!oncePerRound) {
      violation("shows that the pair has not met exactly once in each round");
    }
  }

  private void sees(long current, String result) {
    Matcher parts = RESULT.matcher(result);
    if (!parts.matches()) {
      violation("is not a line of the ledger");
      return;
    }
    long previous = current - 1;
    long step = previous - Math.floorMod(previous - PHASES.indexOf(parts.group(1)), PHASES.size());
    String text = parts.group(2);
    if (text == null) {
      if (step >= 0) {
        violation("has no result for a phase that has completed");
      }
    } else if (step < 0) {
      violation("has a result for a phase that has never completed");
    } else {
      Map<String, String> payloads = new TreeMap<>();
      PAYLOAD.matcher(text).results().forEach(it -> payloads.put(it.group(1), it.group(2)));
      checkPayloads(step, payloads);
    }
  }

  private void checkPayloads(long step, Map<String, String> payloads) {
    Map<String, String> first = firstSeen.putIfAbsent(step, payloads);
    if (first != null) {
      if (!first.equals(payloads)) {
        violation("differs from the payloads that were seen before, " + first);
      }
      return;
    }
    // A member may have arrived before it was removed from the team.
    Set<String> members = new TreeSet<>(teamAt(step));
    members.addAll(payloads.keySet());
    for (String member : members) {
      String payload = payloads.getOrDefault(member, NO_PAYLOAD);
      if (!produced.getOrDefault(new Part(member, step), Set.of()).contains(payload)) {
        violation(
            payload.equals(NO_PAYLOAD)
                ? "lacks the payload of " + member
                : "has a payload that %s did not produce for that phase while it had the name"
                    .formatted(member));
      }
    }
  }

  private boolean allHaveFinished(long step) {
    return teamAt(step).stream().allMatch(each -> produced.containsKey(new Part(each, step)));
  }

  private Set<String> teamAt(long step) {
    return Objects.requireNonNull(teams.floorEntry(step)).getValue();
  }

  private void violation(String what) {
    violations.add("line %d, \"%s\", %s".formatted(lines, line, what));
  }

  /** Returns the newest step that any member has begun, or -1. */
  long step() {
    return newest;
  }

  boolean hasRegistered(long pid) {
    Life life = lives.get(pid);
    return life != null && !life.retired;
  }

  /** Returns whether a process has begun a phase, and has not been replaced. */
  boolean isWorking(long pid) {
    Life life = lives.get(pid);
    return life != null && !life.retired && life.begun != NONE;
  }

  /** Returns how often a process has paused. */
  int pauses(long pid) {
    Life life = lives.get(pid);
    return life == null ? 0 : life.pauses;
  }

  /** Returns whether a process has learned that it was replaced. */
  boolean hasStopped(long pid) {
    Life life = lives.get(pid);
    return life != null && life.stopped;
  }

  List<String> violations() {
    return List.copyOf(violations);
  }
}
