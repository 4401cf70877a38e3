package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.location.GitRepository;
import io.agentsync.model.report.Origin.Place;
import java.util.Optional;

/** Tells the projects and worktrees apart that share a store which none of them has named. */
final class Places {

  private Places() {}

  /** Returns where a stage is running. */
  static Place of(Invocation call, Optional<ResumeRun> run) {
    if (call.usesOwnDefaultStore()) {
      String own = ResumeRun.ownDirectory(call);
      String ofRun = run.flatMap(ResumeRun::directory).orElse(own);
      return new Place(
          Optional.of(ofRun), Optional.of(own).filter(it -> !it.equals(ofRun)), Optional.empty());
    }
    return call.usesRepositoryStore()
        ? new Place(Optional.empty(), Optional.empty(), GitRepository.worktree(call.directory()))
        : Place.NONE;
  }

  /**
   * Describes the place of a result if it is another. One directory in common is enough, because
   * cron starts a script from the home directory, and a script may work in a temporary one.
   */
  static Optional<String> ifOther(Place then, Place now) {
    if (differ(then.worktree(), now.worktree())) {
      return then.worktree().map(it -> it.isEmpty() ? "the main one" : it);
    }
    Optional<String> own = then.own().or(then::directory);
    return differ(then.directory(), now.directory()) && differ(own, now.own().or(now::directory))
        ? own
        : Optional.empty();
  }

  private static boolean differ(Optional<String> one, Optional<String> other) {
    return one.isPresent() && other.isPresent() && !one.equals(other);
  }
}
