package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.text.Phrases;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Counts the crashes of the members of teams, which complete their phases all the same. */
record MemberCrashes(List<Crashes> members) {

  private static final int MOST_NAMES = 3;

  List<String> lines(Instant now, TextStyle style) {
    if (members.isEmpty()) {
      return List.of();
    }
    List<String> each =
        members.stream()
            .map(
                it ->
                    "%s %s (latest %s)"
                        .formatted(
                            it.agent().label(),
                            it.count() == 1 ? "once" : it.count() + " times",
                            TimeText.ago(it.latest(), now)))
            .toList();
    return style.wrap(
        style.paint(Tone.WAITING, "Crashed: ") + style.plain(Phrases.first(each, MOST_NAMES)));
  }

  List<String> plain() {
    return members.stream()
        .map(
            it ->
                ModelFields.plain(
                    it.agent().scope(),
                    "crashes",
                    it.agent().id(),
                    it.count(),
                    JsonFields.iso(it.latest())))
        .toList();
  }

  JsonFields json() {
    return members.isEmpty()
        ? new JsonFields()
        : new JsonFields().put("crashes", members.stream().map(MemberCrashes::json).toList());
  }

  private static JsonFields json(Crashes member) {
    return new JsonFields()
        .put("agent", member.agent().id())
        .all(ModelFields.job(member.agent().scope()))
        .put("count", member.count())
        .time("latestAt", Optional.of(member.latest()));
  }
}
