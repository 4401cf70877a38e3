package io.agentsync.cli.health;

import static io.agentsync.cli.health.Plot.MINUTE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The lines that cron has mailed about a {@link JobStory}, whose jobs all fail for one reason.
 *
 * <ol>
 *   <li>The reason is new once in 12 hours, and only after a failure. If that failure was already
 *       over, the first one that counts is new too.
 *   <li>The first repeat after an all-clear is new too, once in 12 hours. Its own all-clear waits
 *       until no job has failed for 12 hours.
 *   <li>The last word about a job that has failed is never an all-clear for longer than one check
 *       and a minute, unless that repeat has been used up.
 *   <li>The last alarm gets an all-clear.
 * </ol>
 */
final class JobMailbox {
  private static final long QUIET = 12 * 60 * MINUTE;

  private static final long FORGET_AFTER = 24 * 60 * MINUTE;

  private final List<MailLine> lines = new ArrayList<>();

  /** When each job has failed that has neither succeeded nor been cleaned up since. */
  private final Map<String, Long> failed = new HashMap<>();

  /** When a check first saw each of these jobs failed. */
  private final Map<String, Long> firstSeen = new HashMap<>();

  /** The jobs whose latest failure has not been mailed as new. */
  private final Set<String> unreported = new HashSet<>();

  /** A failed wait leaves a trace, but a program's exception is known only if a check finds it. */
  private long lastKnownFailure = -1;

  /** When a job last failed after none had for 12 hours. */
  private long endOfCalm = -1;

  private long lastSuccess = -1;

  /** The latest "New" that was not a repeat. */
  private @Nullable MailLine report;

  /** The latest "New" that followed an all-clear within 12 hours of a report. */
  private @Nullable MailLine repeat;

  /** Takes a step that is not a check. */
  void note(String step, long now) {
    String[] words = step.split(" ", -1);
    if (step.startsWith("job ") && words[2].equals("succeeds")) {
      failed.remove(words[1]);
      lastSuccess = now;
    } else if (step.startsWith("job ")) {
      failed.put(words[1], now);
      unreported.add(words[1]);
      if (now - lastKnownFailure >= QUIET) {
        endOfCalm = now;
      }
      if (words[2].equals("fails")) {
        lastKnownFailure = now;
      }
    } else if (step.equals(Plot.ERROR_CLEANUP)) {
      failed.clear();
    } else if (step.startsWith(Plot.ERROR_CLEANUP)) {
      failed.remove(words[words.length - 1]);
    }
    firstSeen.keySet().retainAll(failed.keySet());
  }

  /** Takes the lines and the exit code of one check, and returns what is wrong now. */
  List<String> receive(List<MailLine> mail, int code, long now) {
    List<String> wrong = new ArrayList<>();
    lastKnownFailure = failed.values().stream().reduce(lastKnownFailure, Math::max);
    // An alarm outweighs an all-clear in the same mail.
    for (MailLine line : mail.stream().filter(MailLine::isAllClear).toList()) {
      if (isEarly(line)) {
        wrong.add("the all-clear of a repeat has not waited for 12 hours: " + line);
      }
      lines.add(line);
    }
    for (MailLine line : mail.stream().filter(MailLine::isAlarm).toList()) {
      if (line.word().equals("New") && !acceptAsNew(line)) {
        wrong.add("not new: " + line);
      }
      lines.add(line);
    }

    List<String> counting = failed.keySet().stream().filter(it -> counts(it, now)).toList();
    if (counting.isEmpty() ? (failed.isEmpty() && code != 0) : code != 1) {
      wrong.add("the exit code is %d, and %s have failed".formatted(code, counting));
    }
    for (String job : counting) {
      long seen = firstSeen.computeIfAbsent(job, any -> now);
      if (report == null) {
        wrong.add("not reported: " + job);
      } else if (now - seen > MINUTE && isCleared(job, seen) && !isRecent(repeat, now)) {
        wrong.add("the last word is an all-clear, although %s has failed".formatted(job));
      }
    }
    return wrong;
  }

  /** A failure stops counting once it is a day old, and a later job has succeeded. */
  private boolean counts(String job, long now) {
    long at = failed.getOrDefault(job, now);
    return lastSuccess < at || now - at < FORGET_AFTER - MINUTE;
  }

  private boolean acceptAsNew(MailLine line) {
    if (!unreported.remove(line.job())) {
      return false;
    }
    boolean isFirstThatCounts = report != null && report.isAboutThePast() && !line.isAboutThePast();
    if (!isRecent(report, line.at()) || isFirstThatCounts) {
      report = line;
      return true;
    }
    boolean isFirstRepeat = isOver(lines.get(lines.size() - 1)) && !isRecent(repeat, line.at());
    repeat = line;
    return isFirstRepeat;
  }

  private boolean isEarly(MailLine allClear) {
    return repeat != null
        && report != null
        && repeat.at() > report.at()
        && repeat.at() >= endOfCalm
        && !repeat.isAboutThePast()
        && allClear.job().equals(repeat.job())
        && allClear.at() - lastKnownFailure < QUIET;
  }

  /** Once a job has been held back, the all-clear of another job says nothing about it. */
  private boolean isCleared(String job, long seen) {
    boolean cleared = false;
    boolean open = false;
    for (MailLine line : lines) {
      open = (line.isAgain() || line.isAboutThePast()) ? open : line.isAlarm();
      if (open && line.isAboutThePast()) {
        // It does not take back the alarm about another job.
        continue;
      }
      if (!isOver(line) || line.job().equals(job) || line.at() <= seen) {
        cleared = isOver(line);
      }
    }
    return cleared;
  }

  /** Returns what is wrong after nothing has counted for 12 hours. */
  List<String> atTheEnd() {
    boolean open = false;
    for (MailLine line : lines) {
      if (!line.isAgain() && !line.isAboutThePast()) {
        open = line.isAlarm();
      }
    }
    return open ? List.of("the last alarm has no all-clear") : List.of();
  }

  private static boolean isOver(MailLine line) {
    return line.isAllClear() || line.isAboutThePast();
  }

  private static boolean isRecent(@Nullable MailLine line, long now) {
    return line != null && now - line.at() < QUIET;
  }
}
