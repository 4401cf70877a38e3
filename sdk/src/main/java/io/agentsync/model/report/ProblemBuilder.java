package io.agentsync.model.report;

import io.agentsync.model.Severity;
import io.agentsync.model.report.HealthProblem.Status;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds a {@link HealthProblem}. */
public final class ProblemBuilder {
  private final HealthProblem.Type type;
  private String id;
  private Scope scope;
  private Scope run;
  private Severity severity;
  private Status status = Status.OWN;
  private Text message;
  private Text evidence = Text.EMPTY;
  private Text remedy = Text.EMPTY;
  private String code;
  private Set<String> agents = Set.of();
  private Optional<Explanation> cause = Optional.empty();
  private Optional<AgentTrouble> trouble = Optional.empty();
  private Optional<Team> team = Optional.empty();
  private Optional<Instant> since = Optional.empty();
  private boolean hung;
  private Optional<Instant> stoppedAt = Optional.empty();
  private Optional<Instant> endedAt = Optional.empty();
  private Set<String> marks = Set.of();
  private Set<String> blamed = Set.of();
  private Map<String, Text.Quote> errors = Map.of();
  private List<Culprit> culprits = List.of();
  private boolean withdrawn;
  private Optional<HeldUp> heldUp = Optional.empty();
  private Optional<WaitStatus> retry = Optional.empty();
  private List<WaitStatus> pastWaits = List.of();

  public ProblemBuilder(
      HealthProblem.Type type, ScopedName subject, Severity severity, Text message) {
    this.type = type;
    this.id = subject.id();
    this.scope = subject.scope();
    this.run = subject.scope();
    this.severity = severity;
    this.message = message;
    this.code = type.code;
  }

  ProblemBuilder(HealthProblem from) {
    type = from.type();
    id = from.id();
    scope = from.scope();
    run = from.run();
    severity = from.severity();
    status = from.status();
    message = from.message();
    evidence = from.evidence();
    remedy = from.remedy();
    code = from.code();
    agents = from.agents();
    cause = from.cause();
    trouble = from.trouble();
    team = from.team();
    since = from.since();
    hung = from.hung();
    stoppedAt = from.stoppedAt();
    endedAt = from.endedAt();
    marks = from.marks();
    blamed = from.blamed();
    errors = from.errors();
    culprits = from.culprits();
    withdrawn = from.withdrawn();
    heldUp = from.heldUp();
    retry = from.retry();
    pastWaits = from.pastWaits();
  }

  /** Makes it a problem of a wait, to whose scope the agents in its sentences belong. */
  ProblemBuilder at(ScopedName wait) {
    id = wait.id();
    scope = wait.scope();
    run = scope;
    message = message.in(scope);
    evidence = evidence.in(scope);
    remedy = remedy.in(scope);
    return this;
  }

  public ProblemBuilder cause(Explanation value) {
    cause = Optional.of(value);
    return this;
  }

  public ProblemBuilder trouble(AgentTrouble value) {
    trouble = Optional.of(value);
    return this;
  }

  public ProblemBuilder team(Team value) {
    team = Optional.of(value);
    return this;
  }

  ProblemBuilder heldUp(HeldUp value) {
    heldUp = Optional.of(value);
    return this;
  }

  /** Blames agents that are running, and make no progress. */
  public ProblemBuilder stuck(List<ScopedName> running) {
    return culprits(
        running.stream()
            .map(it -> new Culprit(it, Culprit.Condition.STUCK, "", true, Optional.empty()))
            .toList());
  }

  /** Makes it a failure that the current state no longer shows. */
  public ProblemBuilder vanished(List<WaitStatus> waits, Optional<WaitStatus> retriedIn) {
    pastWaits = waits;
    retry = retriedIn;
    return this;
  }

  public ProblemBuilder run(Scope value) {
    run = value;
    return this;
  }

  public ProblemBuilder severity(Severity value) {
    severity = value;
    return this;
  }

  public ProblemBuilder status(Status value) {
    status = value;
    return this;
  }

  public ProblemBuilder message(Text value) {
    message = value;
    return this;
  }

  public ProblemBuilder evidence(Text value) {
    evidence = value;
    return this;
  }

  public ProblemBuilder remedy(Text value) {
    remedy = value;
    return this;
  }

  public ProblemBuilder code(String value) {
    code = value;
    return this;
  }

  public ProblemBuilder agents(Set<String> value) {
    agents = value;
    return this;
  }

  public ProblemBuilder since(Optional<Instant> value) {
    since = value;
    return this;
  }

  public ProblemBuilder hung(boolean value) {
    hung = value;
    return this;
  }

  public ProblemBuilder stoppedAt(Optional<Instant> value) {
    stoppedAt = value;
    return this;
  }

  public ProblemBuilder endedAt(Optional<Instant> value) {
    endedAt = value;
    return this;
  }

  public ProblemBuilder marks(Set<String> value) {
    marks = value;
    return this;
  }

  public ProblemBuilder blamed(Set<String> value) {
    blamed = value;
    return this;
  }

  public ProblemBuilder errors(Map<String, Text.Quote> value) {
    errors = value;
    return this;
  }

  public ProblemBuilder culprits(List<Culprit> value) {
    culprits = value;
    return this;
  }

  public ProblemBuilder withdrawn(boolean value) {
    withdrawn = value;
    return this;
  }

  public HealthProblem build() {
    return new HealthProblem(
        type, id, scope, run, severity, status, message, evidence, remedy, code, agents, cause,
        trouble, team, since, hung, stoppedAt, endedAt, marks, blamed, errors, culprits, withdrawn,
        heldUp, retry, pastWaits);
  }
}
