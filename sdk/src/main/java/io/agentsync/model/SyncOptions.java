package io.agentsync.model;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Options of a call to a sync point. Immutable and safe to share. */
public final class SyncOptions {

  /** The default of {@link #lossGrace}: 15 seconds. */
  public static final Duration DEFAULT_LOSS_GRACE = Duration.ofSeconds(15);

  private static final SyncOptions NONE = builder().build();

  private final Optional<Duration> timeout;

  private final Optional<Integer> round;
  private final Optional<Long> after;
  private final Optional<Duration> lossGrace;

  private final OptionalInt quorum;
  private final Optional<Integer> atLeast;
  private final Optional<Object> payload;
  private final ArrivalStatus status;
  private final boolean blocking;
  private final boolean failFast;

  private SyncOptions(Builder builder) {
    this.timeout = builder.timeout;
    this.round = builder.round;
    this.after = builder.after;
    this.lossGrace = builder.lossGrace;
    this.quorum = builder.quorum;
    this.atLeast = builder.atLeast;
    this.payload = builder.payload;
    this.status = builder.status;
    this.blocking = builder.blocking;
    this.failFast = builder.failFast;
  }

  /** Returns the defaults. */
  public static SyncOptions none() {
    return NONE;
  }

  /** Returns a builder that holds the defaults. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the maximum time from the first arrival; empty for the default of the synchronizer. */
  public Optional<Duration> timeout() {
    return timeout;
  }

  /** Returns the round of the run, counted from 1; empty for the next one. */
  public Optional<Integer> round() {
    return round;
  }

  /** Returns the generation that the call comes after; empty if the caller names none. */
  public Optional<Long> after() {
    return after;
  }

  /**
   * Returns how long a required agent must be dead before the generation ends as {@link
   * SyncOutcome#AGENT_LOST}; empty for never.
   */
  public Optional<Duration> lossGrace() {
    return lossGrace;
  }

  /** Returns the number of agents that is enough; empty for all. */
  public OptionalInt quorum() {
    return quorum;
  }

  /** Returns the number of agents that is enough at the deadline; empty for all. */
  public Optional<Integer> atLeast() {
    return atLeast;
  }

  /** Returns the value for the other agents. */
  public Optional<Object> payload() {
    return payload;
  }

  /** Returns the result of the agent's own part. */
  public ArrivalStatus status() {
    return status;
  }

  /** Returns whether the agent does nothing else until the generation ends. */
  public boolean blocking() {
    return blocking || failFast;
  }

  /** Returns whether the call aborts the generation if it is held up by a deadlock. */
  public boolean failFast() {
    return failFast;
  }

  /** Returns the same options with {@link #blocking} set. */
  public SyncOptions whileBlocking() {
    if (blocking()) {
      return this;
    }
    Builder same = builder().status(status).blocking(true);
    same.timeout = timeout;
    same.round = round;
    same.after = after;
    same.lossGrace = lossGrace;
    same.quorum = quorum;
    same.atLeast = atLeast;
    same.payload = payload;
    return same.build();
  }

  /** Collects options; not safe for several threads. */
  public static final class Builder {
    private Optional<Duration> timeout = Optional.empty();
    private Optional<Integer> round = Optional.empty();
    private Optional<Long> after = Optional.empty();
    private Optional<Duration> lossGrace = Optional.of(DEFAULT_LOSS_GRACE);
    private OptionalInt quorum = OptionalInt.empty();
    private Optional<Integer> atLeast = Optional.empty();
    private Optional<Object> payload = Optional.empty();
    private ArrivalStatus status = ArrivalStatus.OK;
    private boolean blocking;
    private boolean failFast;

    private Builder() {}

    /**
     * Sets the maximum time from the first arrival to the end of the generation.
     *
     * @throws InvalidRequestException if it is zero, negative, or longer than 10 years
     */
    public Builder timeout(Duration value) {
      this.timeout = Optional.of(Timeouts.require(value));
      return this;
    }

    /**
     * Names the round of the run that the call is for: 1 is the first generation of the sync point
     * that was completed in the run, and so on. If that round is complete, the call returns its
     * outcome at once. Only in a run.
     *
     * @throws InvalidRequestException if it is below 1
     */
    public Builder round(int value) {
      if (value < 1) {
        throw new InvalidRequestException("Round %d: rounds count from 1.".formatted(value));
      }
      this.round = Optional.of(value);
      return this;
    }

    /**
     * Names the last generation of which the agent knows the outcome; 0 for none. The call is for
     * the first later one that was completed, or in which the agent had arrived; else for the open
     * one.
     *
     * @throws InvalidRequestException if it is negative
     */
    public Builder after(long generation) {
      if (generation < 0) {
        throw new InvalidRequestException(
            "Generation %d: name one that has ended, or 0.".formatted(generation));
      }
      this.after = Optional.of(generation);
      return this;
    }

    /**
     * Completes the generation as soon as this number of agents has arrived with {@link
     * ArrivalStatus#OK}, and aborts it as soon as that is impossible. All agents have to pass the
     * same quorum.
     *
     * @throws InvalidRequestException if it is below 1
     */
    public Builder quorum(int least) {
      if (least < 1) {
        throw new InvalidRequestException(
            "A quorum of %d is not possible: use 1 or more.".formatted(least));
      }
      this.quorum = OptionalInt.of(least);
      return this;
    }

    /**
     * Waits for all agents until the deadline, then goes on with those that have arrived, if they
     * are at least this number. The outcome is {@link SyncOutcome#FORCED}, and the result names the
     * missing agents.
     *
     * <p>If the agents give different numbers, the highest one applies. An agent that names the
     * others but no number needs all of them; one that joins without naming them accepts their
     * number.
     *
     * @throws InvalidRequestException if it is below 1
     */
    public Builder atLeast(int agents) {
      if (agents < 1) {
        throw new InvalidRequestException(
            "At least %d agents is not possible: use 1 or more.".formatted(agents));
      }
      this.atLeast = Optional.of(agents);
      return this;
    }

    /**
     * Passes a value to the other agents. They find it in their results, by agent, also if the
     * generation fails. It is converted to JSON and back: results hold maps, lists, strings,
     * booleans and numbers.
     *
     * @param value anything that can be written as JSON, up to about 200 KiB; values of the JDK,
     *     enums and records always, instances of other classes if {@code jackson-annotations} is
     *     2.21 or later
     */
    public Builder payload(Object value) {
      // After status(FAILED), the value may be the message of an exception that has none.
      this.payload =
          status == ArrivalStatus.FAILED
              ? Optional.ofNullable(value)
              : Optional.of(Arguments.require("payload", value));
      return this;
    }

    /** Reports the result of the agent's own part; {@link ArrivalStatus#OK} by default. */
    public Builder status(ArrivalStatus value) {
      this.status = Arguments.require("status", value);
      return this;
    }

    /**
     * Sets how long a registered agent must be dead before the generation ends as {@link
     * SyncOutcome#AGENT_LOST}; 15 s by default. In that time it can be started again. The shortest
     * grace of all waiting agents applies; zero means within about a second.
     *
     * @throws InvalidRequestException if it is negative
     */
    public Builder lossGrace(Duration value) {
      if (Arguments.require("lossGrace", value).isNegative()) {
        throw new InvalidRequestException(
            "A loss grace of %s is not possible: use zero or more."
                .formatted(Durations.format(value)));
      }
      this.lossGrace = Optional.of(value);
      return this;
    }

    /** Waits for dead agents, too, until the deadline. */
    public Builder waitForLost() {
      this.lossGrace = Optional.empty();
      return this;
    }

    /**
     * Declares that the agent arrives at no other sync point of the run until this generation ends,
     * so that deadlocks can be proven. {@code meet} sets it. False by default, since an agent that
     * holds a future may arrive elsewhere.
     */
    public Builder blocking(boolean value) {
      this.blocking = value;
      return this;
    }

    /**
     * Ends the generation as {@link SyncOutcome#ABORTED} within a few seconds if it can never
     * complete, because its missing agents are in a deadlock. Only agents that are {@link
     * #blocking} count as held up; this option implies it. False by default.
     */
    public Builder failFast(boolean value) {
      this.failFast = value;
      return this;
    }

    /**
     * Returns the options.
     *
     * @throws InvalidRequestException if both {@link #round} and {@link #after} are set, or both
     *     {@link #quorum} and {@link #atLeast}
     */
    public SyncOptions build() {
      if (round.isPresent() && after.isPresent()) {
        throw new InvalidRequestException(
            "Round %d and generation %d were named: name one of them."
                .formatted(round.get(), after.get()));
      }
      if (quorum.isPresent() && atLeast.isPresent()) {
        throw new InvalidRequestException(
            "A quorum ends the wait when enough agents have arrived, \"at least\" only at the deadline. Use one of them.");
      }
      return new SyncOptions(this);
    }
  }
}
