package io.agentsync.internal.evidence;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.judge.CompletedJob;
import io.agentsync.internal.judge.JobFacts;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * Reads whether a job had completed when an agent was started (JOB-17). What cannot be read proves
 * nothing, so only an outage of the store throws.
 */
public record CompletedJobReader(JournalStore store, TimeSource time, Scope job) {

  /** Reads the whole job. */
  public Optional<CompletedJob> foundBy(String agent) {
    try {
      // The agents come first, because one that has ended has nothing to add to the waits.
      List<Biography> agents = agents();
      return CompletedJob.foundBy(agent, new JobFacts(false, false, waits(), agents));
    } catch (StoreException e) {
      ignore(e);
      return Optional.empty();
    }
  }

  /** Returns the directories in which some agents were ever started, without reading the job. */
  public Set<String> directoriesOf(Collection<String> agents) {
    try {
      return read(agents.stream().map(AgentJournals.in(job)::journal).toList()).stream()
          .flatMap(it -> it.starts().stream())
          .flatMap(it -> it.directory().stream())
          .collect(Collectors.toSet());
    } catch (StoreException e) {
      ignore(e);
      return Set.of();
    }
  }

  private void ignore(StoreException failure) {
    if (failure instanceof StoreUnreachableException) {
      throw failure;
    }
    LoggerFactory.getLogger(CompletedJobReader.class)
        .debug("Job {} cannot be read.", job.id(), failure);
  }

  private List<Biography> agents() {
    StoreView view = StoreView.of(store);
    return new AgentReader(view, time).probe(read(AgentJournals.all(view, job, stray -> {})));
  }

  private List<Biography> read(Collection<JournalName> agents) {
    StoreView batch = StoreView.of(store).prefetch(agents);
    return agents.stream()
        .map(it -> AgentJournals.biography(batch, it))
        .filter(it -> !it.isEmpty())
        .toList();
  }

  private List<JobWait> waits() {
    StoreView view = StoreView.of(store);
    SyncPointReader lister = new SyncPointReader(view);
    List<JournalName> names = new ArrayList<>(lister.list(SyncSpaces.syncPoints(job)));
    names.addAll(lister.list(SyncSpaces.gathers(job)));
    SyncPointReader reader = new SyncPointReader(view.prefetch(names));
    Predicate<String> dead = new SignsOfLifeReader(view).ofArrivals()::isDead;
    Moment now = time.now();
    return names.stream()
        .flatMap(name -> reader.read(name).flatMap(it -> Subject.of(name, it, now)).stream())
        .map(it -> it.forJudge(false, now, dead))
        .toList();
  }
}
