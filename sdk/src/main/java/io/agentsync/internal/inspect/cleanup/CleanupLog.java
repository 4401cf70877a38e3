package io.agentsync.internal.inspect.cleanup;

import io.agentsync.journal.JournalName;
import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Notes what a cleanup did, and which sessions are still in use. */
final class CleanupLog {

  final List<Item> removed = new ArrayList<>();
  final List<Item> skipped = new ArrayList<>();
  final List<Problem> problems = new ArrayList<>();
  final Set<String> warnings = new LinkedHashSet<>();

  /** The removed items that were current, and that the history has not kept. */
  final Set<Item> erased = new HashSet<>();

  private final Map<Item, JournalName> moved = new HashMap<>();

  /** The sessions that journals still refer to. */
  final Set<String> sessionsInUse = new HashSet<>();

  /** Whether a journal could not be read, which may refer to any session. */
  boolean unreadJournals;

  void removed(Kind kind, String id, String reason) {
    removed.add(new Item(kind, id, reason));
  }

  /** Notes a sync point or an agent whose journal has gone to the history. */
  void moved(Kind kind, JournalName name, String reason) {
    Item item = new Item(kind, name.id(), reason);
    removed.add(item);
    moved.put(item, name);
  }

  /** Notes that some of the journals that this cleanup has moved are deleted too. */
  void erasedJournals(Predicate<JournalName> which) {
    erase(it -> moved.containsKey(it) && which.test(moved.get(it)), "its history");
  }

  /** Notes that any of these jobs that this cleanup has moved are deleted too. */
  void erasedJobs(Set<String> jobs) {
    erase(
        it -> it.kind() == Kind.SYNC_POINT && it.job().filter(jobs::contains).isPresent(),
        "its results");
  }

  private void erase(Predicate<Item> which, String with) {
    removed.replaceAll(item -> {
      if (!which.test(item)) {
        return item;
      }
      Item gone = new Item(item.kind(), item.id(), item.reason() + "; it is deleted with " + with);
      erased.add(gone);
      return gone;
    });
  }

  void skipped(Kind kind, String id, String reason) {
    skipped.add(new Item(kind, id, reason));
  }

  void removedJob(Kind kind, String job, String reason) {
    removed.add(Item.ofJob(kind, job, reason));
  }

  void skippedJob(String job, String reason) {
    skipped.add(Item.ofJob(Kind.SYNC_POINT, job, reason));
  }

  /** Runs a step whose failure need not stop the others. */
  void attempt(Runnable step) {
    try {
      step.run();
    } catch (StoreException e) {
      unreadJournal(e);
    }
  }

  /** Notes a problem, but throws an outage, which would fail all other steps too, one by one. */
  void problem(StoreException e) {
    if (e instanceof StoreUnreachableException) {
      throw e;
    }
    problems.add(new Problem(e.place(), e.reason()));
  }

  void unreadJournal(StoreException e) {
    unreadJournals = true;
    problem(e);
  }
}
