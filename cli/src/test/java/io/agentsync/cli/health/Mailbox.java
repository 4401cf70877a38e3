package io.agentsync.cli.health;

import io.agentsync.cli.health.ExpectedAlarms.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The lines that cron has mailed, or the monitor has sent, compared with what the story knows. */
final class Mailbox {
  private static final Pattern ALL_CLEAR = Pattern.compile("(Resolved|No longer counts): .*");

  private static final String CRASH = "crash";

  private final List<String> lines = new ArrayList<>();

  /** How many lines there were at the last check that had no reason for an alarm. */
  private int beforeTrouble;

  private List<Fault> previous = List.of();
  private final Set<List<String>> earlierKinds = new HashSet<>();

  /**
   * Takes the lines of one check, and returns what is wrong with the mailbox now.
   *
   * @param hadTrouble whether anything since the previous check could justify an alarm
   */
  List<String> receive(List<String> mail, Plot plot, List<Fault> faults, boolean hadTrouble) {
    lines.addAll(mail);
    List<String> wrong = new ArrayList<>();
    if (!hadTrouble && mail.stream().anyMatch(Mailbox::isAlarm)) {
      wrong.add("an alarm belongs to no fault");
    }
    for (Fault fault : faults) {
      String error = KnownExceptions.storesNoError(plot.setting) ? "" : fault.error();
      boolean lasts = previous.contains(fault) && plot.hasLasted(fault.since(), 120);
      // A fault that keeps coming back is held back, unless it lasts.
      boolean repeats = earlierKinds.contains(kind(fault)) && !lasts;
      List<String> own = alarms(repeats ? 0 : beforeTrouble, fault.agent());
      if (plot.setting.kind() == SiteAgent.Kind.BLOCKS
          && KnownExceptions.mergesErrors(plot)
          && !error.isEmpty()
          && !alarms(0, error).isEmpty()) {
        continue;
      }
      if (own.isEmpty()) {
        wrong.add("not reported: " + fault);
      } else if (alarms(0, fault.agent()).stream().noneMatch(it -> it.contains(error))) {
        wrong.add("reported without its error: " + fault);
      } else if (!fault.agent().isEmpty()
          && previous.contains(fault)
          && !repeats
          && isCleared(fault.agent())) {
        wrong.add("an all-clear, although it lasts: " + fault);
      }
    }
    faults.forEach(it -> earlierKinds.add(kind(it)));
    for (String agent : plot.in(Plot.State.PASSED_ON)) {
      // An agent that stays in ERROR is reported like one that has crashed.
      if (isOpen(agent)) {
        earlierKinds.add(List.of(agent, CRASH));
      }
    }
    previous = faults;
    // The check cannot tell a recovery from the minute that it allows for a restart.
    if (!plot.alarms().mayAlarm() && plot.running().equals(plot.setting.agents())) {
      beforeTrouble = lines.size();
    }
    return wrong;
  }

  /** A death has no error, so nothing tells it from an earlier crash. */
  private static List<String> kind(Fault fault) {
    return List.of(fault.agent(), fault.what().replaceAll("FAILED|DIED|crash loop", CRASH));
  }

  private List<String> alarms(int from, String agent) {
    return lines.stream().skip(from).filter(it -> isAlarm(it) && it.contains(agent)).toList();
  }

  /** Returns whether there are as many all-clears about an agent as alarms. */
  private boolean isCleared(String agent) {
    return lines.stream().filter(it -> it.contains(agent) && !isAlarm(it)).count()
        >= alarms(0, agent).size();
  }

  /**
   * Returns whether the last word about an agent, or with an empty name about anything, is an
   * alarm.
   */
  boolean isOpen(String agent) {
    boolean open = false;
    for (String line : lines) {
      if (line.contains(agent) && !line.contains("which no longer counts")) {
        open = isAlarm(line);
      }
    }
    return open;
  }

  private static boolean isAlarm(String line) {
    return !ALL_CLEAR.matcher(line).matches();
  }
}
