package io.agentsync.cli.render.maintenance;

import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a manual repair did or, in a dry run, would do.
 *
 * @param how the requested repair
 * @param repair the generation before and after it
 */
public record RepairSummary(
    String store, SyncRepair how, boolean dryRun, WaitRepair repair, Instant now)
    implements Report {

  private RepairReport report() {
    return repair.report();
  }

  @Override
  public List<String> table(TextStyle style) {
    return style.briefly(store, forPeople());
  }

  @Override
  public List<String> plain() {
    SyncStatus point = present();
    return List.of(
        ModelFields.plain(
            repair.found().scope(),
            point.syncId(),
            action(),
            done(),
            point.generation(),
            point.outcome(),
            reason(),
            dryRun,
            goOnWithout(),
            report().effective(),
            report().after().outcome(),
            report().after().deadline().map(JsonFields::iso),
            report().actor(),
            point.run()));
  }

  @Override
  public JsonFields json() {
    SyncStatus point = present();
    return JsonFields.ofStore(store)
        .put("syncId", point.syncId())
        .put("action", action())
        .put("done", done())
        .put("generation", point.generation())
        .put("outcome", point.outcome().map(Enum::name))
        .put("reason", reason())
        .put("dryRun", dryRun)
        .names("goOnWithout", goOnWithout())
        .put("run", point.run())
        .all(ModelFields.job(repair.found().scope()))
        .put("effective", report().effective())
        .put("ended", report().ended())
        .put("actor", report().actor())
        .put("agent", excused())
        .put("before", ModelFields.json(repair.before()))
        .put("after", ModelFields.json(repair.found().with(report().after(), Optional.empty())));
  }

  /** Returns the effect, or the reason why there is none, in one sentence. */
  public String sentence() {
    return words().toString();
  }

  /** Returns that sentence with the names that people know. */
  public Text forPeople() {
    return ShownNames.of(List.of(repair.found())).show(words().in(repair.found().scope()));
  }

  private Text words() {
    return new RepairText(how, dryRun, repair, now).sentence();
  }

  private boolean done() {
    return report().effective() && !dryRun;
  }

  /** Returns the generation as it is now. */
  private SyncStatus present() {
    return dryRun ? report().before() : report().after();
  }

  private Optional<String> reason() {
    return report().effective() ? how.reason() : present().reason();
  }

  private Set<String> goOnWithout() {
    SyncStatus after = report().after();
    Set<String> without = new TreeSet<>(after.excused());
    if (how instanceof SyncRepair.Extend) {
      without.clear();
    } else if (!after.open() || !(how instanceof SyncRepair.Excuse)) {
      without.addAll(after.missing());
    }
    return without;
  }

  private String action() {
    return RepairText.subcommand(how);
  }

  private Optional<String> excused() {
    return how instanceof SyncRepair.Excuse excuse ? Optional.of(excuse.agent()) : Optional.empty();
  }
}
