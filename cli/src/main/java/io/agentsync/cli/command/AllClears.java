package io.agentsync.cli.command;

import static io.agentsync.admin.ProblemPlaces.TOPIC;
import static io.agentsync.admin.ProblemPlaces.current;
import static io.agentsync.admin.ProblemPlaces.place;

import io.agentsync.admin.ProblemPlaces;
import io.agentsync.admin.ProblemTracker;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Words the ends of problems for {@code stats --changes}. An instance serves one check. */
final class AllClears {
  private final Instant now;
  private final ShownNames names;

  /** All sync points and agents that can be read, with what became of them. */
  private final Map<String, String> fates = new HashMap<>();

  /** What people call the agents among them. */
  private final Map<String, Text> agentNames = new HashMap<>();

  AllClears(Diagnoses found, Health verdict, Instant now) {
    this.now = now;
    this.names = ShownNames.of(found.waits());
    for (AgentEntry agent : found.roster().agents()) {
      String place = place(Kind.AGENT, agent.name().label());
      fates.put(place, agent.canceled() ? " (canceled)" : agent.stopped() ? " (stopped)" : "");
      agentNames.put(place, agent.name().asAgent());
    }
    found.waits().forEach(it -> fates.put(place(Kind.SYNC_POINT, it.name().label()), fate(it)));
    for (Incident each : verdict.forgotten()) {
      current(each, names).places().forEach(it -> fates.put(it, " (a later run has succeeded)"));
    }
  }

  /** What has been removed from the store has not been resolved, but is over too. */
  String line(ProblemTracker.End problem) {
    String place = problem.place();
    String what = shownSubject(place) + TOPIC + problem.message();
    // A program that was running has not been cleaned up, but has ended.
    if (ProblemPlaces.isQuiet(place) || !problem.gone()) {
      return "Resolved: " + what + fates.getOrDefault(place, "");
    }
    boolean agent = place.startsWith(place(Kind.AGENT, ""));
    return "No longer counts: "
        + what
        + fates.getOrDefault(
            ProblemPlaces.subject(place), agent ? " (no longer registered)" : " (cleaned up)");
  }

  private String fate(WaitStatus wait) {
    if (wait.calledOff()) {
      return " (" + wait.standing().name().toLowerCase(Locale.ROOT) + ")";
    }
    SyncStatus point = wait.status();
    String when = point.endedAt().map(end -> " " + TimeText.ago(end, now)).orElse("");
    return point.outcome().map(outcome -> " (%s%s)".formatted(wait.word(), when)).orElse("");
  }

  /** The program of a job may be gone by now, so only its place says whose it was. */
  private String shownSubject(String place) {
    String subject = ProblemPlaces.subject(place);
    String program = place(Kind.AGENT, Programs.AGENT + " ");
    if (subject.startsWith(program)) {
      return ShownNames.PROGRAM + " " + subject.substring(program.length());
    }
    Text agent = agentNames.get(subject);
    return agent == null ? subject : place(Kind.AGENT, names.show(agent).toString());
  }
}
