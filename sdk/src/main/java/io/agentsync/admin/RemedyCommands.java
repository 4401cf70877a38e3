package io.agentsync.admin;

import io.agentsync.internal.diagnosis.StoreNote;
import io.agentsync.model.Cause;
import io.agentsync.model.Check;
import io.agentsync.model.Finding;
import io.agentsync.model.Remedy;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncDiagnosis;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Adds {@code --store} to suggested commands, so that they work when pasted into any shell. Also
 * names the store in the advice for an agent that has not been seen there.
 *
 * @param store the absolute location of the store
 * @param description the location as people should read it, and where it came from
 * @param completion adds the store to the commands in a text, unless they would use it anyway
 */
public record RemedyCommands(String store, String description, UnaryOperator<String> completion) {

  SyncDiagnosis complete(SyncDiagnosis found) {
    return new SyncDiagnosis(
        found.status(),
        found.participants(),
        found.causes().stream().map(this::complete).toList(),
        found.findings().stream().map(it -> complete(it, found.causes())).toList(),
        found.problems());
  }

  StoreDiagnosis complete(StoreDiagnosis found) {
    return new StoreDiagnosis(
        found.syncPoints().stream().map(this::complete).toList(),
        found.blockers(),
        found.problems(),
        found.causes().stream().map(this::complete).toList());
  }

  StoreSurvey complete(StoreSurvey found) {
    return new StoreSurvey(
        found.run(),
        found.syncPoints(),
        found.blockers(),
        found.problems(),
        found.causes().stream().map(this::complete).toList());
  }

  List<Check> complete(List<Check> found) {
    return found.stream()
        .map(
            check ->
                new Check(
                    check.name(), check.grade(), check.found(), check.remedy().map(this::complete)))
        .toList();
  }

  Cause complete(Cause cause) {
    return StoreNote.addTo(
        cause.with(cause.remedies().stream().map(this::complete).toList()), description);
  }

  private Remedy complete(Remedy remedy) {
    return remedy.command().isEmpty() ? remedy : remedy.in(store);
  }

  private Finding complete(Finding finding, List<Cause> causes) {
    return new Finding(
        finding.code(),
        finding.severity(),
        finding.message(),
        finding.evidence(),
        complete(StoreNote.addTo(finding.remedy(), causes, description)),
        finding.agents());
  }

  String complete(String remedy) {
    return completion.apply(remedy);
  }
}
