package io.agentsync.cli.diagnosis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An ordinary program of a few agents, with one fault or none.
 *
 * @param scripts what each agent does
 * @param oneProcess whether the Java agents are threads of one process
 */
record RandomProgram(Map<String, Script> scripts, boolean oneProcess, Fault fault) {

  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final List<String> AGENTS = List.of("ann", "bob", "carol", "dave");
  private static final List<String> BARRIERS = List.of("loaded", "computed", "reviewed");

  /** How an agent is written. */
  enum Style {
    /** It calls {@code syncWithAgents} without {@code execute}. */
    PLAIN,
    EXECUTE,
    /** Each of its waits is a call of {@code sync-diag sync}. */
    SCRIPT,
    /** The same under {@code exec}. */
    EXEC;

    boolean isJava() {
      return this == PLAIN || this == EXECUTE;
    }

    boolean isRegistered() {
      return this == EXECUTE || this == EXEC;
    }
  }

  enum Fault {
    NONE,
    NEVER_STARTED,
    /** An agent makes one step only after a wait has timed out. */
    LATE,
    THROWS,
    /** An agent does without an optional partner, and then throws. */
    TOLERATES_AND_THROWS,
    KILLED,
    KILLED_WHILE_WAITING,
    /** All agents are killed while one is waiting, so its arrival stays for the next run. */
    ALL_KILLED,
    LEAVES,
    /** An agent takes two barriers in the wrong order. */
    WRONG_ORDER,
    /** One thread runs the agents one after the other. */
    ONE_THREAD
  }

  /** One step of an agent. */
  sealed interface Step {}

  record Meet(String syncId, Set<String> team, boolean optional) implements Step {
    Duration timeout() {
      return optional ? Duration.ofSeconds(2) : TIMEOUT;
    }
  }

  /** A step that is not a wait. */
  enum Act implements Step {
    START,
    AWAIT_A_TIMEOUT,
    THROW,
    DIE,
    DIE_IN_NEXT_WAIT,
    RETURN
  }

  /**
   * What one agent does.
   *
   * @param background its barrier on another thread, if it has one
   * @param cleanup its barrier after its steps, even if one of them has thrown
   */
  record Script(
      Style style, List<Step> steps, List<Meet> background, List<Meet> cleanup, boolean sampled) {}

  /** The barriers of a program, which all its runs share. */
  record Plan(List<String> agents, List<Meet> barriers, List<Meet> background, List<Meet> cleanup) {

    static Plan of(Random random) {
      List<String> agents = AGENTS.subList(0, 2 + random.nextInt(3));
      List<Meet> round = new ArrayList<>();
      for (String id : BARRIERS.subList(0, 1 + random.nextInt(3))) {
        List<String> team = new ArrayList<>(agents);
        Collections.shuffle(team, random);
        boolean subset = !round.isEmpty() && team.size() > 2 && random.nextInt(3) == 0;
        round.add(new Meet(id, new TreeSet<>(team.subList(subset ? 1 : 0, team.size())), false));
      }
      int rounds = random.nextInt(3) == 0 ? 2 + random.nextInt(2) : 1;
      return new Plan(
          agents,
          Collections.nCopies(rounds, round).stream().flatMap(List::stream).toList(),
          sometimes("saved", agents, random),
          sometimes("finalize", agents, random));
    }

    private static List<Meet> sometimes(String id, List<String> team, Random random) {
      return random.nextInt(4) == 0 ? List.of(new Meet(id, new TreeSet<>(team), false)) : List.of();
    }
  }

  /** Returns the runs that one store sees: a program, after none or some earlier runs of it. */
  static List<RandomProgram> runs(Random random) {
    Plan plan = Plan.of(random);
    Map<String, Style> styles = styles(plan, random);
    List<RandomProgram> runs = new ArrayList<>();
    for (int earlier = pick(List.of(0, 1, 1, 1, 3), random); earlier > 0; earlier--) {
      boolean healthy = earlier > 1 || random.nextBoolean();
      runs.add(of(plan, random.nextInt(4) == 0 ? styles(plan, random) : styles, healthy, random));
    }
    runs.add(of(plan, styles, random.nextInt(4) == 0, random));
    return runs;
  }

  private static Map<String, Style> styles(Plan plan, Random random) {
    // A script has no second thread.
    List<Style> possible =
        plan.background().isEmpty() ? List.of(Style.values()) : List.of(Style.PLAIN, Style.EXECUTE);
    List<Style> used = random.nextInt(3) == 0 ? possible : List.of(pick(possible, random));
    Map<String, Style> styles = new TreeMap<>();
    plan.agents().forEach(agent -> styles.put(agent, pick(used, random)));
    return styles;
  }

  private static RandomProgram of(
      Plan plan, Map<String, Style> styles, boolean healthy, Random random) {
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    faults.remove(Fault.NONE);
    faults.addAll(List.of(Fault.THROWS, Fault.WRONG_ORDER, Fault.WRONG_ORDER));
    if (!styles.values().stream().allMatch(Style::isJava)) {
      faults.remove(Fault.ONE_THREAD);
    }
    if (plan.barriers().stream().distinct().count() < 2) {
      faults.removeIf(Fault.WRONG_ORDER::equals);
    }
    Fault fault = healthy ? Fault.NONE : pick(faults, random);
    String culprit = pick(plan.agents(), random);
    Map<String, Script> scripts = new TreeMap<>();
    styles.forEach(
        (agent, style) -> {
          List<Step> steps = new ArrayList<>(List.of(Act.START));
          plan.barriers().stream().filter(it -> it.team().contains(agent)).forEach(steps::add);
          if (agent.equals(culprit)) {
            inject(fault, agent, steps, random);
          }
          steps.add(Act.RETURN);
          scripts.put(
              agent,
              new Script(style, steps, plan.background(), plan.cleanup(), random.nextBoolean()));
        });
    if (fault == Fault.NEVER_STARTED) {
      scripts.remove(culprit);
    }
    boolean killed = fault == Fault.KILLED || fault == Fault.KILLED_WHILE_WAITING;
    return new RandomProgram(
        scripts, fault == Fault.ONE_THREAD || (!killed && random.nextBoolean()), fault);
  }

  private static void inject(Fault fault, String agent, List<Step> steps, Random random) {
    int at = 1 + random.nextInt(steps.size() - 1);
    switch (fault) {
      case LATE -> steps.add(at - random.nextInt(2), Act.AWAIT_A_TIMEOUT);
      case THROWS -> steps.add(at, Act.THROW);
      case TOLERATES_AND_THROWS ->
          steps.addAll(at, List.of(new Meet("warm", Set.of(agent, "cache"), true), Act.THROW));
      case KILLED -> steps.add(at, Act.DIE);
      case KILLED_WHILE_WAITING, ALL_KILLED -> steps.add(at, Act.DIE_IN_NEXT_WAIT);
      case LEAVES -> steps.add(at, Act.RETURN);
      case WRONG_ORDER -> Collections.swap(steps, at, at == 1 ? steps.size() - 1 : at - 1);
      case NONE, NEVER_STARTED, ONE_THREAD -> {}
    }
  }

  static <T> T pick(List<T> among, Random random) {
    return among.get(random.nextInt(among.size()));
  }
}
