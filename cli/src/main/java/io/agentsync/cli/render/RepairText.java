package io.agentsync.cli.render;

import io.agentsync.cli.text.TimeText;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.text.Phrases;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Says in one sentence what a repair did, or why it had no effect. A dry run says "would". */
record RepairText(SyncRepair repair, boolean dryRun, WaitRepair result, Instant now) {

  String sentence() {
    return result.report().effective() ? effect() : refusal();
  }

  /** Returns the subcommand that requests a repair. */
  static String subcommand(SyncRepair repair) {
    return repair.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  private String effect() {
    if (repair instanceof SyncRepair.Extend extension) {
      String extended =
          "%s %s by %s"
              .formatted(
                  done("Extended", "Would extend"), generation(), TimeText.length(extension.by()));
      return after().open()
          ? "%s; new deadline: %s; previous deadline: %s"
              .formatted(extended, deadline(after()), deadline(result.report().before()))
          : extended + endedSince();
    }
    if (repair instanceof SyncRepair.Excuse excuse) {
      return excused(done("Excused ", "Would excuse ") + excuse.agent());
    }
    return "%s %s as %s%s"
        .formatted(done("Ended", "Would end"), generation(), outcome(), consequence());
  }

  private String excused(String excused) {
    if (!result.report().ended()) {
      return "%s from %s%s"
          .formatted(excused, generation(), after().open() ? rest() : endedSince());
    }
    if (gather().isPresent()) {
      return "%s, which ends %s as %s%s".formatted(excused, generation(), outcome(), consequence());
    }
    if (success()) {
      return "%s, which completes %s%s".formatted(excused, generation(), consequence());
    }
    return "%s, which ends %s as %s: a quorum of %s can no longer be reached"
        .formatted(
            excused,
            generation(),
            outcome(),
            result.report().quorum().map(String::valueOf).orElse("all"));
  }

  /** Returns what an open generation is still waiting for. */
  private String rest() {
    if (gather().isPresent()) {
      return gather().get().rest();
    }
    if (after().missing().isEmpty()) {
      return "; every agent is now excused, so use force to end the generation";
    }
    return "; still missing: "
        + Phrases.listOr("none", after().missing())
        + result.report().quorum().map(quorum -> "; quorum: " + quorum).orElse("");
  }

  /** Returns what the end of the generation means to the waiting agents. */
  private String consequence() {
    if (gather().isPresent()) {
      return gather().get().consequence();
    }
    Set<String> absent = new TreeSet<>(after().missing());
    absent.addAll(after().excused());
    if (after().arrived().isEmpty()) {
      return "; no agent was waiting";
    }
    String arrived = Phrases.listOr("none", after().arrived());
    if (!success()) {
      return " for "
          + arrived
          + (absent.isEmpty() ? "" : "; missing: " + String.join(", ", absent));
    }
    return ": %s %s%s"
        .formatted(
            arrived,
            after().arrived().size() == 1 ? "continues" : "continue",
            absent.isEmpty() ? "" : " without " + String.join(", ", absent));
  }

  /** Another operator or agent may end the generation before the report is made. */
  private String endedSince() {
    return "; the %s has since ended as %s"
        .formatted(result.before().kind().generation(), ending());
  }

  private String refusal() {
    if (after().open()) {
      return gather()
          .flatMap(it -> it.refusal(repair, generation()))
          .orElseGet(this::refusalWhileOpen);
    }
    if (!result.report().before().open()) {
      return "%s has already ended as %s".formatted(generation(), ending());
    }
    boolean timedOut = after().outcome().equals(Optional.of(SyncOutcome.TIMED_OUT));
    if (!timedOut || !SyncPointMark.overdue(result.report().before(), now)) {
      return "%s %s as %s before the repair could take effect"
          .formatted(generation(), done("ended", "would end"), ending());
    }
    return dryRun
        ? "%s is %s and would time out instead. Extend its deadline first."
            .formatted(
                generation(),
                TimeText.until(result.report().before().deadline().orElseThrow(), now))
        : "%s was past its deadline and has timed out. There is nothing to %s."
            .formatted(generation(), subcommand(repair));
  }

  private String refusalWhileOpen() {
    if (repair instanceof SyncRepair.Excuse excuse && after().arrived().contains(excuse.agent())) {
      return "%s has already arrived in %s".formatted(excuse.agent(), generation());
    }
    if (repair instanceof SyncRepair.Excuse excuse && after().excused().contains(excuse.agent())) {
      return "%s is already excused from %s".formatted(excuse.agent(), generation());
    }
    if (repair instanceof SyncRepair.Extend && after().state() == SyncState.READY) {
      return "%s has no deadline yet. The timeout starts when the first agent arrives."
          .formatted(generation());
    }
    return repair instanceof SyncRepair.Extend
        ? "another operator has just changed the deadline of %s. Check the new deadline before you retry."
            .formatted(generation())
        : "%s has not started. There is nothing to %s.".formatted(generation(), subcommand(repair));
  }

  private String deadline(SyncStatus point) {
    Instant deadline = point.deadline().orElseThrow();
    return "%s, %s"
        .formatted(deadline.truncatedTo(ChronoUnit.SECONDS), TimeText.until(deadline, now));
  }

  private String done(String really, String onlyPlanned) {
    return dryRun ? onlyPlanned : really;
  }

  private boolean success() {
    return after().outcome().orElseThrow().success();
  }

  private String outcome() {
    SyncOutcome outcome = after().outcome().orElseThrow();
    // A gather that an excuse ends as FORCED has met its minimum.
    boolean partial =
        result.found().partial()
            || (result.gather().isPresent()
                && result.report().effective()
                && repair instanceof SyncRepair.Excuse);
    return outcome == SyncOutcome.FORCED && partial ? Outcomes.PARTIAL : outcome.name();
  }

  /** Returns how the generation ended, with the operator and the reason. */
  private String ending() {
    return outcome()
        + after().actor().map(name -> " by " + name).orElse("")
        + after().reason().map(reason -> " (" + reason + ")").orElse("");
  }

  private String generation() {
    return "%s %s%s"
        .formatted(
            gather().isPresent() ? "the gather" : "generation " + after().generation() + " of",
            after().syncId(),
            after()
                .run()
                .map(run -> " in " + result.found().scope().noun() + " " + run)
                .orElse(""));
  }

  private SyncStatus after() {
    return result.report().after();
  }

  private Optional<GatherRepairText> gather() {
    return result
        .gather()
        .map(before -> new GatherRepairText(before, after(), result.found().scope()));
  }
}
