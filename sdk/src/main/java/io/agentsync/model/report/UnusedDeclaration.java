package io.agentsync.model.report;

import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A declared barrier outside jobs that has never had an arrival. A cleanup keeps it. */
public record UnusedDeclaration(Action.Target target, Duration age, Audience audience) {

  /** The age from which a cleanup that was given no age lists it. */
  public static final Duration LISTED_AFTER = Duration.ofDays(1);

  /** Returns why it was kept, without the advice. */
  public String reason() {
    return "it was declared %s ago%s, and no agent has arrived"
        .formatted(Phrases.time(age), target.scope().run().map(" in run "::concat).orElse(""));
  }

  /** Never suggests {@code force}, after which an agent that is still working would pass alone. */
  public List<Text> advice() {
    return Stream.of(
            new Advice(
                "If no agent will come to %s, abort it:".formatted(target.syncId()),
                new Action.Abort(target)),
            new Advice(
                "Then remove it, with all other failures:", new Action.Cleanup(target.scope())))
        .map(step -> audience.text(List.of(step)))
        .toList();
  }

  /** Returns its item among the skipped ones. */
  public Item item() {
    return new Item(Kind.SYNC_POINT, target.syncId(), reason() + ". " + Text.join("; ", advice()));
  }
}
