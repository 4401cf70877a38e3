package io.agentsync.cli.render.maintenance;

import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Says in one sentence what a repair did, or why it had no effect. A dry run says "would". */
record RepairText(SyncRepair repair, boolean dryRun, WaitRepair result, Instant now) {

  Text sentence() {
    return result.report().effective()
        ? Text.of(effect(), lostPayloads(), droppedGuests())
        : refusal();
  }

  private Text lostPayloads() {
    if (repair instanceof SyncRepair.Excuse excuse) {
      return result.lacking(Set.of(excuse.agent()));
    }
    return repair instanceof SyncRepair.Force ? result.lacking(after().missing()) : Text.EMPTY;
  }

  private Text droppedGuests() {
    Set<String> guests =
        new TreeSet<>(result.found().phase().map(PhaseStatus::guests).orElse(Set.of()));
    guests.removeAll(after().arrived());
    return after().open() || !success() || guests.isEmpty()
        ? Text.EMPTY
        : Text.format(
            ". That %s the %s %s from the team",
            done("drops", "would drop"),
            guests.size() == 1 ? "guest" : "guests",
            Text.agents(guests));
  }

  /** Returns the subcommand that requests a repair. */
  static String subcommand(SyncRepair repair) {
    return repair.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  private Text effect() {
    if (repair instanceof SyncRepair.Extend extension) {
      String extended =
          "%s %s by %s"
              .formatted(
                  done("Extended", "Would extend"), generation(), TimeText.length(extension.by()));
      return after().open()
          ? Text.of(
              "%s; new deadline: %s; previous deadline: %s"
                  .formatted(extended, deadline(after()), deadline(result.report().before())))
          : Text.of(extended, endedSince());
    }
    if (repair instanceof SyncRepair.Excuse excuse) {
      return excused(Text.of(done("Excused ", "Would excuse "), Text.agent(excuse.agent())));
    }
    return Text.format(
        "%s %s as %s%s", done("Ended", "Would end"), generation(), outcome(), consequence());
  }

  private Text excused(Text excused) {
    if (!result.report().ended()) {
      return Text.format(
          "%s from %s%s", excused, generation(), after().open() ? rest() : endedSince());
    }
    if (gather().isPresent()) {
      return Text.format(
          "%s, which ends %s as %s%s", excused, generation(), outcome(), consequence());
    }
    if (success()) {
      return Text.format("%s, which completes %s%s", excused, generation(), consequence());
    }
    return Text.format(
        "%s, which ends %s as %s: a quorum of %s can no longer be reached",
        excused,
        generation(),
        outcome(),
        result.report().quorum().map(String::valueOf).orElse("all"));
  }

  /** Returns what an open generation is still waiting for. */
  private Text rest() {
    if (gather().isPresent()) {
      return gather().get().rest();
    }
    if (after().missing().isEmpty()) {
      return Text.of("; every agent is now excused, so use force to end the generation");
    }
    return Text.of(
        "; still missing: ",
        Text.agents(after().missing(), Phrases::list),
        result.report().quorum().map(quorum -> "; quorum: " + quorum).orElse(""));
  }

  /** Returns what the end of the generation means to the waiting agents. */
  private Text consequence() {
    if (gather().isPresent()) {
      return gather().get().consequence();
    }
    Set<String> absent = new TreeSet<>(after().missing());
    absent.addAll(after().excused());
    if (after().arrived().isEmpty()) {
      return Text.of("; no agent was waiting");
    }
    Text arrived = Text.agents(after().arrived(), Phrases::list);
    if (!success()) {
      return Text.of(
          " for ",
          arrived,
          absent.isEmpty() ? "" : Text.of("; missing: ", Text.agents(absent, Phrases::list)));
    }
    return Text.format(
        ": %s %s%s",
        arrived,
        after().arrived().size() == 1 ? "continues" : "continue",
        absent.isEmpty() ? "" : Text.of(" without ", Text.agents(absent, Phrases::list)));
  }

  /** Another operator or agent may end the generation before the report is made. */
  private Text endedSince() {
    return Text.format(
        "; the %s has since ended as %s", result.before().kind().generation(), ending());
  }

  private Text refusal() {
    if (after().open()) {
      return gather()
          .flatMap(it -> it.refusal(repair, generation()))
          .orElseGet(this::refusalWhileOpen);
    }
    if (!result.report().before().open() && result.found().phase().isPresent() && !success()) {
      return Text.format(
          "nobody is waiting in %s, whose last wait has already ended as %s. The round continues when its members arrive again.",
          generation(), ending());
    }
    if (!result.report().before().open()) {
      return Text.format("%s has already ended as %s", generation(), ending());
    }
    boolean timedOut = after().outcome().equals(Optional.of(SyncOutcome.TIMED_OUT));
    if (!timedOut || !SyncPointMark.overdue(result.report().before(), now)) {
      return Text.format(
          "%s %s as %s before the repair could take effect",
          generation(), done("ended", "would end"), ending());
    }
    return dryRun
        ? Text.of(
            "%s is %s and would time out instead. Extend its deadline first."
                .formatted(
                    generation(),
                    TimeText.until(result.report().before().deadline().orElseThrow(), now)))
        : Text.of(
            "%s was past its deadline and has timed out. There is nothing to %s."
                .formatted(generation(), subcommand(repair)));
  }

  private Text refusalWhileOpen() {
    return switch (repair) {
      case SyncRepair.Excuse it when after().arrived().contains(it.agent()) ->
          Text.format("%s has already arrived in %s", Text.agent(it.agent()), generation());
      case SyncRepair.Excuse it when after().excused().contains(it.agent()) ->
          Text.format("%s is already excused from %s", Text.agent(it.agent()), generation());
      case SyncRepair.Extend _ when after().state() == SyncState.READY ->
          Text.of(
              "%s has no deadline yet. The timeout starts when the first agent arrives."
                  .formatted(generation()));
      case SyncRepair.Extend _ ->
          Text.of(
              "another operator has just changed the deadline of %s. Check the new deadline before you retry."
                  .formatted(generation()));
      case SyncRepair.Excuse _, SyncRepair.Force _, SyncRepair.Abort _ ->
          Text.of(
              "%s has not started. There is nothing to %s."
                  .formatted(generation(), subcommand(repair)));
    };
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
  private Text ending() {
    return Text.of(
        outcome(),
        after().actor().map(name -> Text.of(" by ", Text.agent(name))).orElse(Text.EMPTY),
        after()
            .reason()
            .map(reason -> Text.format(" (%s)", result.found().reason(reason)))
            .orElse(Text.EMPTY));
  }

  private String generation() {
    return "%s %s%s"
        .formatted(
            gather().isPresent() ? "the gather" : number() + " of",
            after().syncId(),
            after()
                .run()
                .map(run -> " in " + result.found().scope().noun() + " " + run)
                .orElse(""));
  }

  private String number() {
    return result.found().with(after(), Optional.empty()).number();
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
