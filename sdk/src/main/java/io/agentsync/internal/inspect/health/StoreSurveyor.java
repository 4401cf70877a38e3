package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.SubjectReader;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Surveys or diagnoses all waits of a run, a job or a whole store in one pass. */
public final class StoreSurveyor {

  private final StoreView store;
  private final TimeSource time;
  private final Audience audience;
  private final SubjectReader subjects;

  /** Creates a surveyor that shares what an inspector remembers of the store. */
  public StoreSurveyor(
      StoreView store, TimeSource time, Audience audience, StoreInspector inspector) {
    this.store = store;
    this.time = time;
    this.audience = audience;
    this.subjects = inspector.subjects();
  }

  /** Returns the newest generations of all sync points in a run, a job or the whole store. */
  public Survey survey(Scope scope) {
    return survey(scope, false);
  }

  /** Returns the same with the agents that are in trouble. */
  public Survey surveyWithAgents(Scope scope) {
    return survey(scope, true);
  }

  private Survey survey(Scope scope, boolean withAgents) {
    List<WaitStatus> found = new ArrayList<>();
    List<Explanation> causes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    Pass pass = new Pass(scope, false);
    Consumer<Examined> each =
        read -> {
          problems.addAll(read.problems());
          for (Subject subject : read.subjects()) {
            found.add(read.diagnoser().describe(subject, audience));
            problems.addAll(subject.problems());
          }
          causes.addAll(read.causes());
        };
    pass.examine(withAgents ? each.andThen(pass.agents::add) : each);
    return new Survey(
        scope.run(),
        found,
        worstFirst(causes),
        problems,
        withAgents ? pass.agents.finish(pass.examination) : List.of());
  }

  /** Diagnoses all sync points in a run, a job or the whole store. */
  public Diagnoses diagnoseAll(Scope scope) {

    List<WaitDiagnosis> found = new ArrayList<>();
    List<Explanation> causes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    Pass pass = new Pass(scope, true);
    pass.examine(
        read -> {
          problems.addAll(read.problems());
          causes.addAll(read.causes());
          found.addAll(diagnoseEach(read));
          pass.agents.add(read);
        });
    return new Diagnoses(
        found,
        worstFirst(causes),
        problems,
        pass.agents.finish(pass.examination),
        pass.examination.roster());
  }

  private List<WaitDiagnosis> diagnoseEach(Examined read) {
    Map<String, List<Explanation>> byPoint = new HashMap<>();
    for (Explanation each : read.causes()) {
      for (String id : each.cause().syncIds()) {
        byPoint.computeIfAbsent(id, its -> new ArrayList<>()).add(each);
      }
    }
    List<WaitDiagnosis> found = new ArrayList<>();
    for (Subject subject : read.subjects()) {
      List<Explanation> own = byPoint.getOrDefault(subject.name().id(), List.of());
      found.add(read.diagnoser().diagnose(subject, own, false, audience));
    }
    return found;
  }

  /** The readers of one pass over the spaces that a scope covers. */
  private final class Pass {

    final JobIndex jobs;
    final Examination examination;
    final TroubledAgents agents;

    /** Prepares a pass, given whether the sync points are diagnosed themselves. */
    Pass(Scope scope, boolean diagnoses) {
      StoreView whole = store.whole();
      jobs = new JobIndex(store, scope);
      examination =
          new Examination(
              whole, time, jobs, (view, spaces) -> subjects.read(view, spaces, diagnoses));
      agents = new TroubledAgents(whole, time, scope, jobs);
    }

    void examine(Consumer<Examined> each) {
      examination.examine(jobs.spaces(), each);
    }
  }

  private List<Explanation> worstFirst(List<Explanation> causes) {
    return RootCauses.worstFirst(causes, time.now().wall()).stream()
        .map(it -> it.to(audience))
        .toList();
  }
}
