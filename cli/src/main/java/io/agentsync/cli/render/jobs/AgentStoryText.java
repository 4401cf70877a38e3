package io.agentsync.cli.render.jobs;

import io.agentsync.cli.render.ErrorDetails;
import io.agentsync.cli.text.ResultText;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Member;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Stay;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.report.Round.Phase;
import io.agentsync.model.report.Round.Turn;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One agent's part in a job: its whole results, its errors and its steps. */
record AgentStoryText(JobStory story, Member agent, TextStyle style) {

  List<String> lines() {
    StoryWords words = new StoryWords(story);
    List<String> lines =
        new ArrayList<>(
            style.wrap(
                style.paint(
                    Tone.STRONG, "Agent " + words.names().inFull(story.scope(), agent.name()))));
    Map<Fault, String> places = new HashMap<>();
    for (Phase phase : story.phases()) {
      Turn turn = phase.turnOf(agent.name()).orElse(null);
      if (turn == null) {
        continue;
      }
      turn.faults().forEach(it -> places.put(it, ", at " + words.name(phase)));
      if (turn.payload().isPresent()) {
        lines.addAll(
            paragraph(
                words.name(phase)
                    + ": arrived with a payload"
                    + turn.worked().map(it -> " after " + StoryWords.time(it)).orElse("")
                    + (turn.arrived().isPresent() ? "" : " (undone)")));
        lines.add(whole(turn.payload().get()));
      }
    }
    for (Wait wait : new RoundWords(words).otherWaits()) {
      for (Work work : wait.work()) {
        if (work.agent().equals(agent.name())) {
          String after =
              work.started()
                  ? " after %s (counted from %s)"
                      .formatted(StoryWords.time(work.took()), words.offset(work.from()))
                  : "";
          lines.addAll(
              paragraph(
                  "%s: %s%s"
                      .formatted(words.name(wait), StoryWords.lower(work.state().name()), after)));
          work.result()
              .filter(any -> work.state() != Work.State.KEPT)
              .ifPresent(it -> lines.addAll(result(it)));
          work.fault().ifPresent(it -> lines.addAll(error(it)));
        }
      }
      for (Stay stay : wait.stays()) {
        if (stay.agent().equals(agent.name()) && stay.payload().isPresent()) {
          lines.addAll(paragraph(words.name(wait) + ": arrived with a payload"));
          lines.add(whole(stay.payload().get()));
        }
      }
    }
    for (Fault fault : agent.faults()) {
      lines.addAll(
          paragraph("Error at " + words.offset(fault.at()) + places.getOrDefault(fault, "") + ":"));
      lines.addAll(error(fault));
    }
    lines.addAll(paragraph(agent.spans().isEmpty() ? "No steps were recorded." : "Steps:"));
    for (Span span : words.spans(agent)) {
      lines.addAll(
          style.wrap(
              style.plain("%-7s %s".formatted(words.offset(span.from()), words.span(span))), 8));
    }
    return lines;
  }

  private List<String> paragraph(String heading) {
    return style.wrap(List.of("", style.plain(heading)));
  }

  /** A result is not wrapped, so that it stays valid JSON when it is copied. */
  private String whole(StoredPayload result) {
    return style.plain(ResultText.inReport(result));
  }

  private List<String> result(StoredPayload result) {
    List<String> lines = new ArrayList<>(List.of(whole(result)));
    if (result.beginning().isPresent()) {
      lines.addAll(style.wrap("This is only its beginning. To get the whole result, use `wait`."));
    }
    return lines;
  }

  private List<String> error(Fault fault) {
    List<String> lines = new ArrayList<>(style.wrap(style.paint(Tone.BAD, fault.message())));
    lines.addAll(
        ErrorDetails.lines(
            Map.of(new StoryWords(story).name(agent.name()), fault.detail()),
            Scope.NONE,
            true,
            style));
    return lines;
  }
}
