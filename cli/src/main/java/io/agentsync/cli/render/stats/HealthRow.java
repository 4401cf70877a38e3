package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.HeldUp;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The words for a health problem, or for several that share a row.
 *
 * @param problem the one whose reason the row gives
 */
public record HealthRow(HealthProblem problem, Text id, Text reason, boolean program) {

  /** The exit code of {@code sync} after a wait that did not succeed. */
  private static final long FAILED_WAIT = 1;

  private static final int MOST_ERRORS = 3;
  private static final int LONGEST_ERROR = 200;

  /** Describes one problem, with the time that agents have waited because of it. */
  public static HealthRow of(HealthProblem problem, Instant now) {
    String effect =
        problem.cause().map(it -> CauseLines.effect(it, now, ShownNames.STORED)).orElse("");
    String runningAgain =
        problem
            .cause()
            .flatMap(Explanation::runningAgain)
            .map(it -> ", running again for " + Phrases.time(it))
            .orElse("");
    return new HealthRow(
        problem,
        problem.name(),
        Text.of(problem.message(), runningAgain, effect),
        problem.isOfProgram());
  }

  /** Describes one of the {@link ProblemLines}. The error of a held-up agent is part of its row. */
  public static HealthRow ofLine(List<HealthProblem> line, Instant now) {
    HealthProblem first = line.get(0);
    HeldUp found = first.heldUp().orElse(null);
    if (found == null) {
      return of(first, now);
    }
    Scope scope = found.point().scope();
    List<String> others = line.stream().skip(1).map(HealthProblem::id).toList();
    List<Text> remarks = new ArrayList<>();
    if (!others.isEmpty()) {
      remarks.add(Text.of("so did ", Text.agents(NameOrder.sorted(others)).in(scope)));
    }
    if (!found.culprits().isEmpty()) {
      remarks.add(Text.format("check %s first", Text.agents(found.culprits()).in(scope)));
    }
    // The clue of an agent that has only the code of a wait would send the reader to the wrong log.
    boolean hasNoClue =
        found.agent().errorLine().isEmpty()
            && found.agent().exitCode().orElse(FAILED_WAIT) == FAILED_WAIT;
    Text reason =
        Text.of(
            afterWait(found),
            remarks.isEmpty() ? "" : Text.format(" (%s)", Text.join("; ", remarks)),
            ": ",
            first.message(),
            hasNoClue ? "" : errors(first));
    return new HealthRow(first, first.name(), reason, first.isOfProgram());
  }

  /** Describes one problem in as few words as possible before its reason. */
  public static Text brief(HealthProblem problem, Instant now) {
    HealthRow row = ofLine(List.of(problem), now);
    if (problem.kind() == Kind.STORE) {
      return row.reason;
    }
    return row.program ? row.shownSentence() : Text.of(row.id, ": ", row.reason);
  }

  /** Returns the message of a problem, which for a held-up agent begins with its wait. */
  public static Text message(HealthProblem problem) {
    return problem
        .heldUp()
        .map(it -> Text.of(afterWait(it), ": ", problem.message()))
        .orElse(problem.message());
  }

  private static String afterWait(HeldUp found) {
    return "failed after a wait at %s that did not succeed".formatted(found.point().label());
  }

  /**
   * Describes one of the {@link ProblemLines} in a sentence, with the errors of its first problem.
   */
  public static Text sentenceOf(List<HealthProblem> line, Instant now) {
    HealthProblem first = line.get(0);
    return Text.of(
        ofLine(line, now).shownSentence(), first.heldUp().isPresent() ? "" : errors(first));
  }

  Kind kind() {
    return problem.kind();
  }

  Scope scope() {
    return problem.scope();
  }

  /** Returns what is wrong with which sync point or agent. */
  public Text sentence() {
    return sentence(noun(), id, reason);
  }

  /** Does the same for people, who know a job's program, but not the agent that stands for it. */
  public Text shownSentence() {
    return sentence(shownNoun(), shownId(), shownReason());
  }

  private Text sentence(String noun, Text name, Text words) {
    // The ID of a capability has its own noun.
    return problem.type() == HealthProblem.Type.CAPABILITY
        ? Text.format("%s: %s", name, words)
        : Text.format("%s %s: %s", noun, name, words);
  }

  /** Returns the first few different errors of a problem on one line, each after a semicolon. */
  public static Text errors(HealthProblem problem) {
    Set<String> shown = new HashSet<>();
    return Text.join(
        "",
        problem.errors().entrySet().stream()
            .filter(it -> shown.add(SameReason.ofError(it.getValue().text(), problem.run())))
            .limit(MOST_ERRORS)
            .map(it ->
                Text.of(
                    "; ",
                    problem.kind() == Kind.AGENT
                        ? ""
                        : Text.of(agent(problem.run(), it.getKey()), ": "),
                    Text.quote(
                        FreeText.truncate(it.getValue().text(), LONGEST_ERROR)
                            .replaceAll("\\s+", " "),
                        it.getValue().summary())))
            .toList());
  }

  /** A worker can be renamed only under its whole name. */
  private static Text agent(Scope run, String name) {
    return Text.agent(FanOutNames.hasDigest(name) ? name : run.shortName(name)).in(run);
  }

  String shownNoun() {
    return program ? "job" : noun();
  }

  Text shownId() {
    return program ? Text.of(scope().id()) : id;
  }

  Text shownReason() {
    return program ? Text.of("its program ", reason) : reason;
  }

  private String noun() {
    return kind().noun();
  }

  String plain() {
    return PlainLine.of("unhealthy", label(), id.toString(), reason.toString());
  }

  JsonFields json() {
    return new JsonFields()
        .put("kind", label())
        .put("id", id.toString())
        .put("reason", reason.toString())
        .all(ModelFields.job(scope()));
  }

  private String label() {
    return kind() == Kind.SYNC_POINT ? "syncPoint" : noun();
  }
}
