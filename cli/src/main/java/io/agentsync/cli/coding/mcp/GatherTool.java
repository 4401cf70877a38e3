package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.coding.mcp.answer.GatherAnswer;
import io.agentsync.cli.coding.mcp.answer.OpenGather;
import io.agentsync.cli.coding.mcp.answer.ResultPage;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.TimeSource;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.CheckIns;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The {@code gather} tool. It waits as a lead until the gather ends, the maximum wait passes, or
 * there is a cause that the agent should act on. A call with a {@link GatherCursor} resumes the
 * wait, or returns another page of the outcome.
 */
final class GatherTool {

  /** The same as for {@code meet}. The synchronizer's default is too short for a model's task. */
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** Together, these give even a call that does not want to wait 5 s to record its plan. */
  private static final Duration JOIN_PAUSE = Duration.ofMillis(50);

  private static final int JOIN_CHECKS = 100;

  private final AgentSynchronizer synchronizer;
  private final StoreAdmin admin;
  private final Optional<String> job;
  private final ClientAgents agents;
  private final TimeSource time;
  private final NewsWait waits;
  private final UnaryOperator<Text> commands;

  /** The leads that have waited without getting the outcome, and what each has been told. */
  private final Map<Lead, MeetNews> unanswered = new ConcurrentHashMap<>();

  /** The leads that may use {@link GatherCursor#again} once. */
  private final Set<Lead> offeredAgain = ConcurrentHashMap.newKeySet();

  /** In a job, the last attempt whose outcome each lead has been given (JOB-4). */
  private final Map<Lead, Long> collected = new ConcurrentHashMap<>();

  /** The outcome that is being paged through, so that a page does not read all results again. */
  private volatile SoftReference<@Nullable Pages> paging = new SoftReference<>(null);

  private record Pages(Gathered<Object> outcome, List<ResultPage> all) {}

  private record Lead(String agent, String gatherId, Optional<String> conversation) {
    GatherCursor cursor(Optional<String> job) {
      return new GatherCursor(job, gatherId, agent, 1, 0);
    }
  }

  /**
   * Creates the tool.
   *
   * @param commands adds the store to the commands in a text
   */
  GatherTool(
      AgentSynchronizer synchronizer,
      ClientAgents agents,
      TimeSource time,
      NewsWait waits,
      UnaryOperator<Text> commands) {
    this.synchronizer = synchronizer;
    this.admin = InternalAccess.admin(synchronizer);
    this.job = admin.scope().job();
    this.agents = agents;
    this.time = time;
    this.waits = waits;
    this.commands = commands;
  }

  ToolAnswer call(ToolCall call, DroppedOutcomes.Caller caller) {
    ToolArguments arguments = call.arguments();
    String id = arguments.syncPoint();
    Lead lead = new Lead(arguments.name("agent"), id, call.request().conversation());
    Optional<GatherCursor> cursor =
        arguments
            .nonBlank("cursor")
            .map(any -> GatherCursor.parse(arguments.text("cursor"), job, id, lead.agent()));
    if (cursor.isPresent() && cursor.get().page() > 1) {
      agents.register(lead.agent(), call, MeetTool.MAX_WAIT);
      return page(ended(cursor.get()), cursor.get(), arguments.notes());
    }
    if (cursor.equals(Optional.of(lead.cursor(job).again())) && offeredAgain.contains(lead)) {
      agents.register(lead.agent(), call, MeetTool.MAX_WAIT);
      String caveat = "These results are from an earlier call. Do not use them for a new job. ";
      return outcome(read(id, 0), lead, caller, arguments.notes() + caveat);
    }
    Gathering<Object> gathering = gathering(lead, arguments);
    if (cursor.isEmpty() && hasCollected(lead)) {
      return ToolAnswer.failure(
          arguments.notes() + GatherAnswer.secondRound(id, lead.cursor(job).text()));
    }
    Duration maxWait = arguments.seconds("wait_seconds").orElse(MeetTool.MAX_WAIT);
    maxWait = maxWait.minus(agents.register(lead.agent(), call, maxWait));
    String notes =
        arguments.notes()
            + (cursor.isEmpty() && arguments.duration("timeout").isPresent() && open(id).isPresent()
                ? "Your timeout has no effect, because an earlier call has set the deadline. "
                : "");
    MeetNews news = unanswered.getOrDefault(lead, new MeetNews(synchronizer.registry()));
    LeadThread thread = new LeadThread(cursor.isPresent() ? gathering.resume() : gathering);
    try {
      Optional<OpenGather> open;
      Optional<Gathered<Object>> gathered;
      try {
        open = await(thread, lead, news, maxWait, call.progress());
      } finally {
        gathered = thread.stop();
      }
      return gathered.isPresent()
          ? outcome(gathered.get(), lead, caller, notes)
          : stillWaiting(open, lead, news, notes);
    } catch (InvalidRequestException e) {
      GatherStatus spent =
          status(id)
              .filter(it -> !it.point().open() && it.point().run().isEmpty())
              .orElseThrow(() -> e);
      return ToolAnswer.failure(notes + refusal(lead, caller, spent, cursor.isPresent()));
    }
  }

  private Gathering<Object> gathering(Lead lead, ToolArguments arguments) {
    Gathering<Object> gathering =
        synchronizer.gathers().gather(lead.gatherId(), lead.agent(), Object.class);
    Set<String> workers = arguments.names("from");
    Optional<Integer> count = arguments.count("expect");
    if (workers.isEmpty() ? count.isEmpty() : count.orElse(workers.size()) != workers.size()) {
      throw new InvalidRequestException(
          "Nothing was done. Pass exactly one of `from` (the names of the workers) and `expect` (their number).");
    }
    arguments.count("at_least").ifPresent(gathering::atLeast);
    endRules(gathering, arguments);
    gathering.within(arguments.duration("timeout").orElse(TIMEOUT));
    return workers.isEmpty() ? gathering.expect(count.orElseThrow()) : gathering.from(workers);
  }

  private void endRules(Gathering<Object> gathering, ToolArguments arguments) {
    Optional<Integer> quorum = arguments.count("quorum");
    Optional<Duration> retryGrace = arguments.duration("retry_grace");
    boolean failFast = arguments.flag("fail_fast");
    if (job.isEmpty() && (quorum.isPresent() || retryGrace.isPresent() || failFast)) {
      throw new InvalidRequestException(
          "Nothing was done: `quorum`, `fail_fast` and `retry_grace` work only in a job. Omit them, or have the lead and all workers pass the same `job`.");
    }
    if (quorum.isPresent() && arguments.has("at_least")) {
      throw new InvalidRequestException(
          "Nothing was done. Pass either `quorum`, to stop at the first results, or `at_least`, to wait for the other workers too.");
    }
    quorum.ifPresent(gathering::quorum);
    retryGrace.ifPresent(gathering::retryGrace);
    if (failFast) {
      gathering.failFast();
    }
  }

  /** In a canceled job, the lead should hear about the cancellation instead. */
  private boolean hasCollected(Lead lead) {
    Long attempt = collected.get(lead);
    return attempt != null
        && status(lead.gatherId())
            .filter(it -> !it.point().open() && it.point().generation() == attempt)
            .isPresent()
        && admin.job().cancellation().isEmpty();
  }

  /** Waits, and then explains the gather if the lead is still waiting. */
  private Optional<OpenGather> await(
      LeadThread thread, Lead lead, MeetNews news, Duration maxWait, ToolCall.Progress progress) {
    String id = lead.gatherId();
    NewsWait.Awaited<LeadThread> end =
        new NewsWait.Awaited<>(
            id,
            lead.agent(),
            thread::awaitEnd,
            () ->
                joined(lead)
                    .map(this::explained)
                    .map(it -> new NewsWait.Delay(it.explanations(), it.progress())));
    boolean over = waits.await(end, news, maxWait, progress).isPresent();
    try {
      for (int check = 0; !over && check < JOIN_CHECKS; check++) {
        Optional<GatherStatus> status = joined(lead);
        if (status.isPresent()) {
          return status.map(this::explained);
        }
        over = thread.awaitEnd(JOIN_PAUSE).isPresent();
      }
    } catch (InterruptedException e) {
      // The call was cancelled, or the server is exiting.
    }
    return Optional.empty();
  }

  private Optional<GatherStatus> joined(Lead lead) {
    return open(lead.gatherId()).filter(status -> status.leads().contains(lead.agent()));
  }

  private ToolAnswer stillWaiting(
      Optional<OpenGather> open, Lead lead, MeetNews news, String notes) {
    unanswered.put(lead, news);
    open.ifPresent(it -> news.markReported(it.explanations()));
    return answer(GatherAnswer.waiting(open, lead.cursor(job).text(), now()), notes);
  }

  private ToolAnswer outcome(
      Gathered<Object> gathered, Lead lead, DroppedOutcomes.Caller caller, String notes) {
    if (gathered.result().outcome() == SyncOutcome.MISMATCH) {
      return ToolAnswer.failure(
          "%sNothing was done: %s.".formatted(notes, gathered.result().reason().orElseThrow()));
    }
    caller.sending(
        new DroppedOutcomes.Outcome(job, lead.gatherId(), gathered.result().generation()));
    unanswered.remove(lead);
    offeredAgain.remove(lead);
    if (job.isPresent()) {
      collected.put(lead, gathered.result().generation());
    }
    return page(pagesOf(gathered), lead.cursor(job), notes);
  }

  /** Refuses a gather that had ended before the call, and may belong to another job (G-7). */
  private String refusal(
      Lead lead, DroppedOutcomes.Caller caller, GatherStatus spent, boolean resumed) {
    Optional<String> cursor = Optional.empty();
    if (caller.mayHaveDropped(
        new DroppedOutcomes.Outcome(job, lead.gatherId(), spent.point().generation()))) {
      // The outcome counts as collected, so the cursor that resumes the wait would be refused.
      offeredAgain.add(lead);
      cursor = Optional.of(lead.cursor(job).again().text());
    } else if (!resumed && unanswered.containsKey(lead)) {
      cursor = Optional.of(lead.cursor(job).text());
    }
    return commands.apply(GatherAnswer.spent(spent.point(), cursor, now())).toString();
  }

  private Pages ended(GatherCursor cursor) {
    return Optional.ofNullable(paging.get())
        .filter(it -> it.outcome().result().syncId().equals(cursor.gatherId()))
        .filter(it -> job.isEmpty() || it.outcome().result().generation() == cursor.attempt())
        .orElseGet(() -> pagesOf(read(cursor.gatherId(), cursor.attempt())));
  }

  private Gathered<Object> read(String id, long attempt) {
    Optional<Gathered<Object>> outcome =
        job.isPresent()
            ? admin.job().outcome(id, attempt)
            : synchronizer.gathers().result(id, Object.class);
    return outcome.orElseThrow(() ->
        new InvalidRequestException(
            "Nothing was done: %s has no outcome to read. Call gather without `cursor`."
                .formatted(id)));
  }

  private static Pages pagesOf(Gathered<Object> gathered) {
    Map<String, WorkerFailure> failures =
        new LinkedHashMap<>(gathered.canceled() ? Map.of() : gathered.failures());
    failures.replaceAll((worker, failure) ->
        failure.cause().map(CheckIns::optional).map(failure::withCause).orElse(failure));
    gathered
        .errorDetails()
        .forEach((worker, detail) ->
            failures.computeIfPresent(worker, (any, failure) -> withPlace(failure, detail)));
    return new Pages(
        gathered, ResultPage.of(Payloads.intact(gathered.result().payloads()), failures));
  }

  private ToolAnswer page(Pages found, GatherCursor cursor, String earlierNotes) {
    Gathered<Object> gathered = found.outcome();
    List<ResultPage> pages = found.all();
    paging = new SoftReference<>(cursor.page() < pages.size() ? found : null);
    if (cursor.page() > pages.size()) {
      throw new InvalidRequestException(
          "There is no page %d: the outcome of %s ends with page %d."
              .formatted(cursor.page(), cursor.gatherId(), pages.size()));
    }
    String notes = earlierNotes;
    if (pages.get(cursor.page() - 1).isAbridged()) {
      notes +=
          "Some results are too large to show. To get them whole, run `%s`, and read the files. "
              .formatted(
                  commands
                      .apply(
                          JobAdvice.saveResults(Scope.ofJob(job.orElseThrow()), cursor.gatherId()))
                      .toString());
    }
    long attempt = gathered.result().generation();
    Optional<String> reopen =
        job.map(id -> commands.apply(JobAdvice.nextAttempt(id, gathered.status())).toString());
    GatherAnswer answer =
        GatherAnswer.ended(
            gathered, pages, cursor.page(), cursor.next(attempt).text(), reopen, now());
    JsonFields json = answer.json(notes);
    job.ifPresent(
        id -> json.put("job", id).put("canceled", gathered.canceled()).put("attempt", attempt));
    return new ToolAnswer(notes + answer.text(), Optional.of(json), false);
  }

  private ToolAnswer answer(GatherAnswer answer, String ofCall) {
    String notes = ofCall + AgentTools.storeNote(admin.reports().writeObstacle());
    return new ToolAnswer(notes + answer.text(), Optional.of(answer.json(notes)), false);
  }

  private OpenGather explained(GatherStatus status) {
    WaitDiagnosis found = admin.reports().diagnose(status.point().syncId());
    return new OpenGather(status, CheckIns.optional(found.explanations()));
  }

  /** Returns the state of a gather that has a plan and has not ended. */
  private Optional<GatherStatus> open(String id) {
    return status(id).filter(it -> it.point().open() && it.expected().isPresent());
  }

  private Optional<GatherStatus> status(String id) {
    return synchronizer.gathers().status(id);
  }

  private Instant now() {
    return time.now().wall();
  }

  private static WorkerFailure withPlace(WorkerFailure failure, ErrorDetail detail) {
    return detail.frames().isEmpty()
        ? failure
        : WorkerFailure.of(
            failure.kind(), failure.message() + "; thrown at " + detail.frames().get(0));
  }
}
