package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.EarlierPass.BeforeRestart;
import io.agentsync.internal.diagnosis.reason.EarlierPass.WithOldTeam;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ResultTooLarge;
import io.agentsync.internal.diagnosis.reason.RootCause.ForeignWaits;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Suspended;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Cycle;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.model.CauseKind;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts causes to and from the form in which journals keep them (SP-21).
 *
 * <p>The format has a fixed set of kinds, so several reasons share one, and differ in the facts
 * that they have. A few things are stored only as text. Only this class, {@link FactWriter} and
 * {@link FactReader} may know any of that.
 *
 * <p>Earlier versions have stored some guesses as facts, such as {@code behind}. Those are read as
 * guesses.
 */
public final class StoredReasons {

  private static final Pattern NUMBER = Pattern.compile("\\d{1,15}");
  private static final Pattern PROCESS = Pattern.compile("pid (\\d{1,15}) on (.*)");

  private StoredReasons() {}

  /** Returns as much of a cause as fits into a record. */
  public static CauseFacts write(RootCause cause) {
    boolean onlyLate = cause.reason() instanceof Cycle it && it.proof().mayResolve();
    CauseKind kind = onlyLate ? CauseKind.DEADLINE_PASSED : cause.kind();
    CauseFacts bare = new CauseFacts(kind, cause.agents(), Map.of(), cause.waits());
    FactWriter out = new FactWriter(cause.earlierPass().map(it -> withPass(bare, it)).orElse(bare));
    Optional<Guess> hint = cause.hint().filter(it -> it.kind() != Guess.Kind.IN_POOL);
    CauseFacts plain =
        out.of(cause.reason())
            .with(Fact.MORE, Optional.of(cause.more()).filter(more -> more > 0))
            .with(Fact.GATHER, cause.gather())
            .with(Fact.POOL, cause.hint().filter(any -> hint.isEmpty()).map(Guess::about))
            .with(Fact.RESTART, unless(AfterRestart.UNKNOWN, cause.afterRestart()))
            .with(Fact.STYLE, unless(Style.UNKNOWN, cause.style()))
            .with(Fact.TOGETHER, FactWriter.ifTrue(cause.together()))
            .with(Fact.FIRST, cause.firstPoint())
            .with(Fact.CREATED, FactWriter.ifTrue(cause.createdByWaiter()))
            .with(Fact.GUESS, hint.map(it -> word(it.kind())))
            .with(Fact.ABOUT, hint.map(Guess::about).filter(it -> !it.isEmpty()))
            .with(Fact.FIGURE, hint.map(Guess::figure).filter(it -> it != 0))
            .with(Fact.FOREIGN, cause.foreign().map(ForeignWaits::count))
            .with(Fact.RUN, cause.foreign().flatMap(ForeignWaits::run));
    CauseFacts facts =
        cause
            .failures()
            .map(it -> plain.withDescription(Fact.FAILURES, it.toString()))
            .orElse(plain);
    return cause
        .others()
        .map(note -> note.shortened(it -> CauseFacts.description(it, CauseFacts.FACT_BYTES)))
        .map(note ->
            facts
                .withDescription(Fact.OTHERS, note.toString())
                .with(Fact.MARKS, MarkedText.marksOf(note)))
        .orElse(facts)
        .shortened();
  }

  /** Reads a cause. Any fact may be missing or invalid, because other programs write causes too. */
  public static RootCause read(CauseFacts facts) {
    FactReader in = new FactReader(facts);
    return new RootCause(
        in.reasonOrIncomplete(),
        facts.agents(),
        in.number(Fact.MORE).orElse(0L),
        facts.waits(),
        facts.get(Fact.GATHER),
        in.number(Fact.FOREIGN).map(count -> new ForeignWaits(count, facts.get(Fact.RUN))),
        facts.get(Fact.OTHERS).map(it -> MarkedText.read(it, facts.get(Fact.MARKS))),
        in.constant(Fact.RESTART, AfterRestart.values()).orElse(AfterRestart.UNKNOWN),
        facts.get(Fact.FIRST),
        in.hint(),
        facts.get(Fact.FAILURES).map(it -> MarkedText.read(it, Optional.empty())),
        in.constant(Fact.STYLE, Style.values()).orElse(Style.UNKNOWN),
        facts.get(Fact.TOGETHER).isPresent(),
        in.earlierPass(),
        facts.get(Fact.CREATED).isPresent(),
        /* guests= */ false);
  }

  private static CauseFacts withPass(CauseFacts facts, EarlierPass pass) {
    CauseFacts passed =
        facts.with(Fact.PASSED, pass.passed()).with(Fact.PASSED_POINT, pass.syncId());
    return pass instanceof WithOldTeam it
        ? passed.with(Fact.LACKED, it.lacked().joined())
        : passed.with(Fact.BEFORE_RESTART, ((BeforeRestart) pass).restarted().joined());
  }

  /** Returns the cause for the {@code abort} record of a wait whose job is canceled (JOB-5). */
  public static CauseFacts ofCancellation(String actor, Optional<String> note) {
    return write(RootCause.of(new Canceled(actor, note), Set.of()));
  }

  /** Returns whether a stored cause is the cancellation of a job. */
  public static boolean isCancellation(CauseFacts facts) {
    return read(facts).reason() instanceof Canceled;
  }

  /** Returns the reason for the failure that a worker has delivered. */
  public static Reason ofDelivery(String failure, Optional<Limit> limit, ErrorClue clue) {
    return limit.isPresent()
        ? new ResultTooLarge(limit.get(), failure)
        : new Failed(Optional.of(failure), LastSign.NONE, clue);
  }

  /** Reads the reason from the proof of a worker's loss, for which no evidence was stored. */
  public static Reason ofLoss(String proof) {
    if (proof.startsWith(Lost.THREW)) {
      return new Failed(Optional.of(proof), LastSign.NONE);
    }
    return proof.contains("was deregistered")
        ? new Left(LastSign.NONE)
        : Died.silently(LastSign.NONE);
  }

  /** Returns whether the proofs in a {@code lost} record say themselves that an agent was lost. */
  public static boolean namesLossOf(String agent, String proofs) {
    return proofs.contains(agent + " was lost: ");
  }

  /** Reads one agent's reason from the proofs in a {@code lost} record that has no cause. */
  public static Reason ofLoss(String agent, String proofs) {
    Matcher own =
        Pattern.compile("(?:^|; )" + Pattern.quote(agent) + " was lost: ([^;]*)").matcher(proofs);
    return ofLoss(own.find() ? own.group(1) : proofs);
  }

  /** Reads the ID of a suspended process from the label by which the registry knows it. */
  public static Suspended suspended(LastSign sign) {
    return new Suspended(
        sign,
        sign.process()
            .map(PROCESS::matcher)
            .filter(Matcher::matches)
            .map(it -> new Suspended.Pid(Long.parseLong(it.group(1)), it.group(2))));
  }

  static Optional<Long> parseNumber(String text) {
    return Optional.of(text).filter(NUMBER.asMatchPredicate()).map(Long::parseLong);
  }

  /** Returns the word for a constant, unless it is the one that goes without saying. */
  static <E extends Enum<E>> Optional<String> unless(E usual, E constant) {
    return constant == usual ? Optional.empty() : Optional.of(word(constant));
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
