package io.agentsync.cli.health;

import io.agentsync.cli.health.ExpectedAlarms.Fault;
import io.agentsync.cli.health.ExpectedAlarms.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The lines that cron has mailed, or the monitor has sent, compared with what the story knows.
 *
 * <ol>
 *   <li>Each alarm belongs to a fault.
 *   <li>Each fault is reported, with its error. Only a fault that comes back may be held back.
 *   <li>A fault that lasts is new once, and gets no all-clear.
 *   <li>The last word about a fault is never an all-clear for longer than one check and a minute.
 *   <li>Each alarm gets an all-clear, which names or counts it.
 * </ol>
 */
final class Mailbox {
  private final Plot plot;
  private final List<MailLine> lines = new ArrayList<>();

  /** How many lines there were at the last check that had no reason for an alarm. */
  private int beforeTrouble;

  /** The faults of the previous check, each with the time when a check first found it. */
  private final Map<Fault, Long> previous = new HashMap<>();

  private int previousFailedWaits;
  private final Set<List<Object>> earlierKinds = new HashSet<>();

  Mailbox(Plot plot) {
    this.plot = plot;
  }

  /**
   * Takes the lines of one check, and returns what is wrong with the mailbox now.
   *
   * @param hadTrouble whether anything since the previous check could justify an alarm
   */
  List<String> receive(List<String> printed, List<Fault> faults, boolean hadTrouble) {
    List<MailLine> mail = MailLine.of(printed, plot.now());
    List<Fault> known = faults.stream().filter(this::isKnown).toList();
    lines.addAll(mail);

    List<String> wrong = new ArrayList<>();
    for (MailLine line : mail) {
      boolean countsRepeats = line.isAgain() && plot.failedWaits > 1;
      if (line.isAlarm() && !hadTrouble && !countsRepeats) {
        wrong.add("an alarm belongs to no fault: " + line);
      } else if (claimsToBeNew(line) && isOldNews(line, faults, known)) {
        wrong.add("new for the second time: " + line);
      }
    }
    for (Fault fault : faults) {
      complaint(fault, known.contains(fault)).ifPresent(it -> wrong.add(it + ": " + fault));
    }
    remember(faults);
    return wrong;
  }

  /** Returns whether a fault has lasted since the previous check, and has had its own alarm. */
  private boolean isKnown(Fault fault) {
    if (!previous.containsKey(fault)) {
      return false;
    }
    // The alarm about one of the first crashes may still be open when they become a loop.
    long before = fault.kind() == Kind.CRASH_LOOP ? previous.get(fault) - 1 : fault.since();
    return openAlarm(fault).filter(it -> it.at() > before).isPresent();
  }

  /** A notification does not say whether it is new or worse, which a wait or crash loop can be. */
  private static boolean claimsToBeNew(MailLine line) {
    return line.word().isEmpty()
        ? line.isAboutAnAgent() && !line.text().contains("keeps crashing")
        : line.word().equals("New");
  }

  private boolean isOldNews(MailLine line, List<Fault> faults, List<Fault> known) {
    // Each failure of a wait is an event of its own, even if its culprit is known.
    if (!line.isAboutAnAgent() && plot.failedWaits > previousFailedWaits) {
      return false;
    }
    List<Fault> shown =
        faults.stream()
            .filter(it -> it.isShownBy(line) && (it.isOfAnAgent() || !line.isAboutAnAgent()))
            .toList();
    return !shown.isEmpty()
        && known.containsAll(shown)
        && shown.stream().noneMatch(it -> mayBeWorse(line, it))
        && plot.setting.agents().stream()
            .filter(line::blames)
            .allMatch(agent -> shown.stream().anyMatch(it -> it.culprits().contains(agent)));
  }

  /** A death after an arrival is only a warning, until the wait has ended. */
  private boolean mayBeWorse(MailLine line, Fault fault) {
    return line.word().isEmpty()
        && alarms(0, fault).stream()
            .filter(it -> it.at() < line.at())
            .reduce((first, next) -> next)
            .filter(it -> it.text().contains("died after arriving"))
            .isPresent();
  }

  private Optional<String> complaint(Fault fault, boolean wasKnown) {
    String error = KnownExceptions.storesNoError(plot.setting) ? "" : fault.error();
    if (plot.setting.kind() == SiteAgent.Kind.BLOCKS
        && KnownExceptions.mergesErrors(plot)
        && !error.isEmpty()
        && lines.stream().anyMatch(it -> it.isAlarm() && it.text().contains(error))) {
      return Optional.empty();
    }
    if (alarms(mayBeHeldBack(fault) ? 0 : beforeTrouble, fault).isEmpty()) {
      return Optional.of("not reported");
    }
    if (alarms(0, fault).stream().noneMatch(it -> it.text().contains(error))) {
      return Optional.of("reported without its error");
    }
    if (openAlarm(fault).isPresent()) {
      return Optional.empty();
    }
    if (wasKnown) {
      return Optional.of("an all-clear, although it lasts");
    }
    boolean lasts =
        plot.hasLasted(previous.getOrDefault(fault, -1L), Plot.MINUTE + ExpectedAlarms.MARGIN);
    return lasts
        ? Optional.of("the last word is an all-clear, although it is back")
        : Optional.empty();
  }

  /** A wait that fails again needs no new alarm, and neither does a relapse until it has lasted. */
  private boolean mayBeHeldBack(Fault fault) {
    if (fault.isAFailedWait()) {
      return plot.failedWaits > 1;
    }
    // The first crashes of a loop are not yet a fault.
    long since =
        fault.kind() == Kind.CRASH_LOOP ? previous.getOrDefault(fault, -1L) : fault.since();
    boolean lasts = previous.containsKey(fault) && plot.hasLasted(since, 2 * Plot.MINUTE);
    return earlierKinds.contains(kind(fault)) && !lasts;
  }

  /** Returns the latest alarm about a fault that has had no all-clear. */
  private Optional<MailLine> openAlarm(Fault fault) {
    List<MailLine> open = new ArrayList<>();
    for (MailLine line : lines) {
      if (!fault.isShownBy(line) || line.isAboutThePast()) {
        continue;
      }
      if (line.isAlarm()) {
        open.add(line);
      } else {
        open.removeIf(alarm -> alarm.at() < line.at() && !outlasts(alarm, line, fault));
      }
    }
    return open.stream().reduce((first, next) -> next);
  }

  /** If an agent and a wait that has missed it each have an alarm, each needs its own all-clear. */
  private static boolean outlasts(MailLine alarm, MailLine allClear, Fault fault) {
    return allClear.at() > fault.since()
        && alarm.isAboutAnAgent() == fault.isOfAnAgent()
        && allClear.isAboutAnAgent() != fault.isOfAnAgent();
  }

  private List<MailLine> alarms(int from, Fault fault) {
    return lines.stream().skip(from).filter(it -> it.isAlarm() && fault.isShownBy(it)).toList();
  }

  private void remember(List<Fault> faults) {
    faults.forEach(it -> earlierKinds.add(kind(it)));
    for (String agent :
        plot.where(it -> it.state == Plot.State.PASSED_ON || it.state == Plot.State.STOPPED)) {
      // An agent that stays in ERROR, as a job's stopped command does, is reported like a crash.
      if (isOpen(agent)) {
        earlierKinds.add(List.of(List.of(agent), Kind.DEATH));
      }
    }
    previous.keySet().retainAll(faults);
    faults.forEach(it -> previous.putIfAbsent(it, plot.now()));
    previousFailedWaits = plot.failedWaits;
    // The check cannot tell a recovery from the minute that it allows for a restart.
    if (!plot.alarms().mayAlarm() && plot.running().equals(plot.setting.agents())) {
      beforeTrouble = lines.size();
    }
  }

  /** A death has no error, so nothing tells it from an earlier crash. */
  private static List<Object> kind(Fault fault) {
    boolean crash = fault.kind() == Kind.FAILURE || fault.kind() == Kind.CRASH_LOOP;
    return List.of(fault.culprits(), crash ? Kind.DEATH : fault.kind());
  }

  long owedAllClears() {
    return MailLine.owedAllClears(lines);
  }

  /**
   * Returns whether the last word about an agent, or with an empty name about anything, is an
   * alarm.
   */
  boolean isOpen(String agent) {
    boolean open = false;
    for (MailLine line : lines) {
      if (line.text().contains(agent) && !line.isAboutThePast() && !line.isAgain()) {
        open = line.isAlarm();
      }
    }
    return open;
  }
}
