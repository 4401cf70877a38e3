package io.agentsync.use;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Check;
import io.agentsync.model.Gathered;
import io.agentsync.model.JobStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/**
 * Leaves jobs whose stages are finished, partial, waiting after {@code redo}, and half finished
 * with a large result, and runs them again in a later process. This file needs only the library, so
 * that it runs by itself with a release or in an engine's module.
 *
 * <p>The recorded workers are named after the inputs below, so those must not change.
 */
final class SampleStages {

  record Page(String text, String writtenBy) {}

  private static final List<String> JOBS = List.of("finished", "partial", "redone", "killed");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Neither the numbers nor the names of their workers are in order. */
  private static final List<Integer> CHAPTERS = List.of(9, 10, 11, 2, 1);

  private static final String LARGE = "large";
  private static final String IN_FLIGHT = "in flight";

  private final AgentSynchronizer sync;
  private final boolean filling;
  private final String largeText;
  private final Collection<String> calls = new ConcurrentLinkedQueue<>();
  private final List<String> facts = new ArrayList<>();

  /** Counts the two results of the killed job, and the call that never returns. */
  private final CountDownLatch halfway = new CountDownLatch(3);

  private SampleStages(AgentSynchronizer sync, String store, boolean filling) {
    this.sync = sync;
    this.filling = filling;
    // More than 255 KiB, except on the engine that holds no large results.
    this.largeText = "grüße \"€\"\n".repeat(store.startsWith("zookeeper:") ? 10 : 18_000);
  }

  /** Takes {@code fill STORE} or {@code describe STORE FILE}. Describing changes the store. */
  public static void main(String[] arguments) throws Exception {
    String store = arguments[1];
    if (arguments[0].equals("fill")) {
      new SampleStages(AgentSynchronizer.open(store), store, true).fill();
      // Like SIGKILL, this runs no shutdown hook and closes nothing.
      Runtime.getRuntime().halt(0);
    }
    Files.write(Path.of(arguments[2]), describeAndContinue(store));
  }

  /** Runs each job again, and returns its status, results and calls, one fact to a line. */
  static List<String> describeAndContinue(String store) throws InterruptedException {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      return new SampleStages(sync, store, false).finish();
    }
  }

  private void fill() throws InterruptedException {
    for (String id : List.of("finished", "partial", "redone")) {
      resume(id);
    }
    try (SyncJob job = sync.job("redone")) {
      job.redo("findings", "tides");
    }
    new Thread(
            () -> {
              try {
                resume("killed");
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
            })
        .start();
    halfway.await();
  }

  private List<String> finish() throws InterruptedException {
    try (SyncJob job = sync.job("finished")) {
      Gathered<Page> read =
          job.synchronizer().gathers().result("chapters", Page.class).orElseThrow();
      facts.add("a reader gets " + new TreeMap<>(read.values()));
    }
    for (String id : JOBS) {
      facts.add("%s was %s".formatted(id, outcome(id)));
      resume(id);
      facts.add("%s called: %s".formatted(id, calls.stream().sorted().toList()));
      facts.add("%s is %s".formatted(id, outcome(id)));
      calls.clear();
    }
    facts.add(
        "problems: "
            + sync.checkUp().stream().filter(it -> it.grade() == Check.Grade.PROBLEM).toList());
    return facts;
  }

  private JobStatus.Outcome outcome(String id) {
    try (SyncJob job = sync.job(id)) {
      return job.status().orElseThrow().outcome();
    }
  }

  private void resume(String id) throws InterruptedException {
    try (SyncJob job = sync.job(id)) {
      List<Page> pages =
          switch (id) {
            case "finished" -> job.resume(lead -> chapters(job));
            case "partial" -> job.keepPartial().resume(lead -> sources(job));
            case "redone" -> job.resume(lead -> report(job));
            default -> job.resume(lead -> drafts(job));
          };
      for (Page page : pages) {
        String text = page.text().equals(largeText) ? "the whole large text" : page.text();
        facts.add("  %s by %s".formatted(text, page.writtenBy()));
      }
    }
  }

  private List<Page> chapters(SyncJob job) throws InterruptedException {
    return job.fanOut("chapters", CHAPTERS, Page.class, (me, number) -> call("chapter " + number))
        .namedBy(number -> "Chapter " + number)
        .within(TIMEOUT)
        .await()
        .list();
  }

  private List<Page> sources(SyncJob job) throws InterruptedException {
    return job.fanOut(
            "sources",
            List.of("reachable", "gone"),
            Page.class,
            (me, source) -> {
              Page page = call(source);
              if (source.equals("gone")) {
                throw new IOException("no such source");
              }
              return page;
            })
        .atLeast(1)
        .within(TIMEOUT)
        .await()
        .list();
  }

  /** The summary follows the findings, so it is repeated after a redo, and the plan is not. */
  private List<Page> report(SyncJob job) throws InterruptedException {
    List<Page> pages = new ArrayList<>();
    pages.add(job.step("plan", "energy", Page.class, TIMEOUT, (me, topic) -> call("plan")));
    pages.addAll(
        job.fanOut("findings", List.of("wind", "tides", "solar"), Page.class, (me, it) -> call(it))
            .within(TIMEOUT)
            .await()
            .list());
    pages.add(
        job.step("summary", pages.toString(), Page.class, TIMEOUT, (me, all) -> call("summary")));
    return pages;
  }

  private List<Page> drafts(SyncJob job) throws InterruptedException {
    List<String> inputs = List.of("small", LARGE, IN_FLIGHT, "queued");
    return job.fanOut("drafts", inputs, Page.class, (me, it) -> call(it))
        .atATime(1)
        .eachWithin(TIMEOUT)
        .onResultAt((index, page) -> halfway.countDown())
        .await()
        .list();
  }

  /** Stands for the expensive work. */
  private Page call(String about) throws InterruptedException {
    if (filling && about.equals(IN_FLIGHT)) {
      halfway.countDown();
      new CountDownLatch(1).await();
    }
    calls.add(about);
    return new Page(about.equals(LARGE) ? largeText : about, filling ? "the release" : "today");
  }
}
