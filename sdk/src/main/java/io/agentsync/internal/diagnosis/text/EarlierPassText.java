package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.diagnosis.reason.EarlierPass;
import io.agentsync.internal.diagnosis.reason.EarlierPass.BeforeRestart;
import io.agentsync.internal.diagnosis.reason.EarlierPass.WithOldTeam;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Text;
import java.util.Optional;

/** Adds an {@link EarlierPass} to the words for a reason. */
record EarlierPassText(CauseText text, Wording usual) {

  Wording with(EarlierPass pass) {
    Text passed =
        Text.format(
            "; %s already passed %s%s",
            text.agents(), pass.syncId(), text.when(Optional.of(pass.passed())));
    return pass instanceof WithOldTeam it
        ? usual.and(Text.of(passed, ", with a team that lacks ", text.some(it.lacked())))
        : beforeRestart(passed, (BeforeRestart) pass);
  }

  private Wording beforeRestart(Text passed, BeforeRestart pass) {
    int restarted = pass.restarted().known().size();
    Wording noted =
        usual.and(
            Text.format(
                "%s, and %s %s been restarted since",
                passed,
                text.some(pass.restarted()),
                text.over() ? "had" : restarted == 1 ? "has" : "have"));
    if (showsAHang()) {
      return noted;
    }
    String step =
        "If they meet only once, "
            + (restarted == 1 && text.one()
                ? "restart both, and stop both before you start either"
                : "restart the whole team, and stop every agent before you start any");
    return usual.advice().text().isEmpty()
        ? noted.with(Advice.manual(step))
        : noted.after(step + ". Otherwise:");
  }

  private boolean showsAHang() {
    Reason reason = text.cause().reason();
    Activity activity = reason.work().activity();
    return reason.is(Trait.SELF_CONTAINED)
        || activity.isStandstill()
        || activity.outlook() == Activity.Outlook.BLOCKED;
  }
}
