package io.agentsync.internal.diagnosis.reason;

/**
 * What may lie behind the facts of a cause, although no record proves it. A {@link Reason} declares
 * its guess in its {@link Traits}, and a rule may add one to a reason that has none. Everything
 * else that a cause says is a fact.
 *
 * @param about the agent, pool or sync point that the kind describes; otherwise empty
 * @param figure the number that the kind describes; otherwise 0
 */
public record Guess(Kind kind, String about, long figure) {

  /** The guesses. Their names are stored. */
  public enum Kind {
    /** The agent has ended, although only one of its processes is known to have. */
    KILLED,
    DIED_WITH_EXEC,
    /** The agent was only late, and has died since the deadline. */
    DIED_LATER,
    NOT_STARTED,
    QUEUED,
    /** The agent is queued behind the waiting agents, in the named pool. */
    IN_POOL,
    CATCHING_UP,
    SHORT_TIMEOUT,
    /** The named sync point usually takes this many milliseconds, which exceeds the timeout. */
    USUALLY_LONGER,
    /** The named script has missed this generation, and is a round behind. */
    BEHIND,
    /** The named agent's failure follows from its own failed wait. */
    PASSED_ON,
    /** The missing name is a typo for the named agent's. */
    TYPO,
    /** The named agent's name is a typo for the missing one's. */
    TYPO_IN_OWN_NAME,
    TYPO_IN_WAITER,
    TYPO_IN_WORKER,
    TYPO_IN_ID,
    TWO_NAMES,
    TWO_IDS,
    /** One of the processes that share a name should have the missing one. */
    WRONG_NAME,
    WRONG_RUN,
    DEADLOCK,
    RESTARTED,
    /** The named dead agent and this many others arrived in an earlier start. Only stored. */
    EARLIER_START,
    /** Agents meet inside the named phase, which only some of them are repeating. */
    MEETING_IN_PHASE,
    /** A pause or an outage has made the wait fail. */
    INTERRUPTED;

    public Guess about(String name) {
      return new Guess(this, name, 0);
    }
  }
}
