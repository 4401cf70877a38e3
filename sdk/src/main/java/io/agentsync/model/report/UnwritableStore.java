package io.agentsync.model.report;

import io.agentsync.model.Finding;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.SyncDiagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides what it means for a verdict that agents cannot write to the store, and words it.
 *
 * @param obstacle the engine's reason and advice, which begin with a lowercase clause
 */
public record UnwritableStore(String obstacle) {

  /** Follows the {@link #sentence} where causes are shown. */
  public static final String CAVEAT =
      "Until then, an agent that seems to be late may only be unable to arrive.";

  public String sentence() {
    return "The store cannot be written: " + obstacle + ".";
  }

  /**
   * Makes the store the first problem. An agent that cannot write can neither arrive nor report, so
   * it is not to blame for standing still. Crashes and failures still count.
   */
  public void overrule(
      Function<String, Incident> ofStore, List<Incident> incidents, List<Incident> muted) {
    incidents.stream().filter(Incident::isStandstill).forEach(muted::add);
    incidents.removeIf(Incident::isStandstill);
    incidents.add(0, ofStore.apply(obstacle));
  }

  /** Makes the store the first finding, so that no sync point is healthy. */
  public SyncDiagnosis addTo(SyncDiagnosis found) {
    List<Finding> findings = new ArrayList<>(found.findings());
    findings.add(
        0,
        new Finding(
            "unwritable-store",
            Severity.ERROR,
            sentence(),
            obstacle,
            "Make the store writable before you repair a wait. " + CAVEAT,
            Set.of()));
    return new SyncDiagnosis(
        found.status(), found.participants(), found.causes(), findings, found.problems());
  }

  /** Also lists the store as a problem, because it may have no sync point. */
  public StoreDiagnosis addTo(StoreDiagnosis found, String location) {
    List<Problem> problems = new ArrayList<>(found.problems());
    problems.add(0, new Problem(location, sentence()));
    return new StoreDiagnosis(
        found.syncPoints().stream().map(this::addTo).toList(),
        found.blockers(),
        problems,
        found.causes());
  }
}
