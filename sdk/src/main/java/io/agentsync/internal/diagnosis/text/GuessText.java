package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Refusal;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.List;

/**
 * Words every guess. The other classes word only facts, and this one adds the guess after them,
 * with "may" or "possibly". Advice that rests on a guess says what to check, or begins with its
 * condition.
 */
record GuessText(CauseText text, Wording facts) {

  Wording with(Guess guess) {
    Text named = Text.agent(guess.about());
    return switch (guess.kind()) {
      case KILLED -> inMessage(", and may have been killed");
      case DIED_WITH_EXEC -> inMessage(", and may have died");
      case DIED_LATER -> inMessage(", possibly only after the deadline");
      case NOT_STARTED -> inMessage(", and may not have been started this time");
      case QUEUED -> inMessage(", and may " + be() + " queued");
      case CATCHING_UP -> inMessage(", and may " + be() + " catching up");
      case SHORT_TIMEOUT -> inMessage(", and the timeout may " + be() + " too short");
      // The evidence has the fact, which would only repeat both names.
      case TYPO ->
          new Wording(
              text.headline(Text.of(text.agree("may be a typo for ", "may be typos for "), named)),
              facts.evidence(),
              facts.advice());
      case TYPO_IN_OWN_NAME ->
          text.cause().reason() instanceof Refusal
              ? inMessage(", and its name may be a typo for %s", named)
              : inMessage(", and %s may be a typo for %s", named, text.firstName());
      case TYPO_IN_WAITER -> inEvidence("; %s has arrived, and its name may be a typo", named);
      case TYPO_IN_WORKER -> inEvidence(", which may be a typo");
      case TYPO_IN_ID -> inMessage(", which may be two spellings of one gather");
      case TWO_IDS -> inMessage(", which may be two spellings of one sync point");
      case TWO_NAMES ->
          inMessage(
              ", and may be %s of %s", text.agree("another spelling", "other spellings"), named);
      case WRONG_NAME -> inEvidence("; one of them may be meant to be %s", text.firstName());
      case WRONG_RUN -> inMessage(", possibly by mistake");
      case DEADLOCK -> inMessage(" (possible deadlock)");
      case RESTARTED -> inMessage(", possibly after a restart");
      case EARLIER_START -> earlierStart(Text.agents(List.of(guess.about()), guess.figure()));
      case MEETING_IN_PHASE ->
          inEvidence(
              "; a restart may have made only some of them repeat a meeting during the phase %s",
              guess.about());
      case INTERRUPTED -> inEvidence("; that may be why the wait failed");
      case PASSED_ON ->
          inEvidence("; the failure of %s may be a result of the failed wait", named)
              .after(Text.format("Check first whether %s failed for a reason of its own.", named));
      case USUALLY_LONGER ->
          inEvidence(
              "; %s usually takes %s, so the timeout may %s too short",
              guess.about(), Phrases.time(Duration.ofMillis(guess.figure())), be());
      case BEHIND -> behind(named, guess.figure());
      case IN_POOL ->
          inPool(
              guess.about().isEmpty() ? "a pool" : Text.of("the pool ", Text.quote(guess.about())));
    };
  }

  private Wording earlierStart(Text dead) {
    Wording hinted =
        inEvidence(
            "; the arrival of %s still %s although its process %s died, and may be from an earlier start",
            dead, text.over() ? "counted" : "counts", text.over() ? "had" : "has");
    String step =
        "If you restarted the whole team, that wait belonged to the earlier start, so start all agents again. Otherwise";
    // The reason's own advice may rest on the guess that this one has replaced.
    return facts.advice().text().isEmpty() || text.cause().reason().traits().guess().isPresent()
        ? hinted.with(
            Advice.manual(Text.format("%s, check why %s did not arrive", step, text.agents())))
        : hinted.after(step + ":");
  }

  private Wording behind(Text script, long generation) {
    Wording hinted =
        inEvidence(
            "; %s missed generation %s, and may have been a round behind since",
            script, generation);
    return text.cause().reason() instanceof Left left && left.how() != Left.How.INTERRUPTED
        ? hinted.with(
            Advice.manual(
                Text.format(
                    "If %s was behind, keep the scripts in step with the phases subcommand",
                    script)))
        : hinted;
  }

  private Wording inPool(CharSequence pool) {
    if (text.cause().reason() instanceof Latecomer reason) {
      return inEvidence(
              "; %s arrived from the same process, and may have been queued for a thread of %s",
              text.some(reason.late()), pool)
          .with(Advice.manual("If so, give every agent its own thread, as Agents.executeAll does"));
    }
    Text step =
        Text.format(
            "If %s %s in that pool, give the pool a thread for every agent, or use Agents.executeAll",
            text.agents(), text.agree("runs", "run"));
    return inEvidence(
            "; the waiting agents %s threads of %s, so %s may %s queued behind them",
            text.over() ? "occupied" : "occupy", pool, text.agents(), be())
        .with(
            text.cause().reason() instanceof Unstarted
                ? new Advice(
                    Text.of(step, "; otherwise, start ", text.them(), " with this store"),
                    new Action.CheckStore())
                : Advice.manual(step));
  }

  private String be() {
    return text.over() ? "have been" : "be";
  }

  private Wording inMessage(String words, Object... values) {
    return new Wording(
        Text.of(facts.message(), Text.format(words, values)), facts.evidence(), facts.advice());
  }

  private Wording inEvidence(String words, Object... values) {
    return facts.and(Text.format(words, values));
  }
}
