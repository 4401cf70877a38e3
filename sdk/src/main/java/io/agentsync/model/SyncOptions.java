package io.agentsync.model;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The options for one call to a sync point. Instances are immutable and thread-safe. Each option is
 * described in {@link Builder}.
 *
 * <pre>{@code
 * SyncOptions options =
 *     SyncOptions.builder().timeout(Duration.ofMinutes(10)).atLeast(2).payload("4f2a").build();
 * }</pre>
 */
public final class SyncOptions {

  /**
   * The default {@linkplain Builder#lossGrace grace period} for restarting a dead agent: 15
   * seconds.
   */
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

  /** Returns the default options. */
  public static SyncOptions none() {
    return NONE;
  }

  /** Returns a new builder with the default options. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the timeout, or empty if the default applies. */
  public Optional<Duration> timeout() {
    return timeout;
  }

  /** Returns the round of the job or run, starting at 1, or empty for the agent's next round. */
  public Optional<Integer> round() {
    return round;
  }

  /** Returns the last generation whose outcome the agent knows, if one was specified. */
  public Optional<Long> after() {
    return after;
  }

  /**
   * Returns how long a required agent must be dead before the generation ends as {@link
   * SyncOutcome#AGENT_LOST}, or empty to wait until the deadline.
   */
  public Optional<Duration> lossGrace() {
    return lossGrace;
  }

  /** Returns the number of agents that completes the generation, or empty if all are required. */
  public OptionalInt quorum() {
    return quorum;
  }

  /**
   * Returns the number of agents needed to continue at the deadline, or empty if all are required.
   */
  public Optional<Integer> atLeast() {
    return atLeast;
  }

  /** Returns the payload for the other agents, if any. */
  public Optional<Object> payload() {
    return payload;
  }

  /** Returns how the agent's own work went. */
  public ArrivalStatus status() {
    return status;
  }

  /** Returns whether the agent promises not to arrive elsewhere until the generation ends. */
  public boolean blocking() {
    return blocking || failFast;
  }

  /** Returns whether the call aborts the generation if a deadlock is blocking it. */
  public boolean failFast() {
    return failFast;
  }

  /** Returns these options with {@link #blocking} set to true. */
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

  /** Builds {@link SyncOptions}. This class is not thread-safe. */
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
     * Sets the timeout, which starts when the agent arrives. The first agent to arrive sets the
     * deadline for everyone. A later agent can only shorten the wait, and takes over the open
     * deadline if it sets no timeout.
     *
     * @throws InvalidRequestException if the timeout is shorter than 1 millisecond or longer than
     *     10 years
     */
    public Builder timeout(Duration value) {
      this.timeout = Optional.of(InternalModel.requireTimeout(value));
      return this;
    }

    /**
     * Selects the round that the call applies to. Round <i>n</i> is the <i>n</i>th generation of
     * the sync point to complete in the job or run; failed generations do not count. If that round
     * has already completed, the call returns its outcome immediately. This option requires a job
     * or a run.
     *
     * @throws InvalidRequestException if the round is less than 1
     */
    public Builder round(int value) {
      if (value < 1) {
        throw new InvalidRequestException(
            "Round %d is not valid. Rounds are numbered from 1.".formatted(value));
      }
      this.round = Optional.of(value);
      return this;
    }

    /**
     * Specifies the last generation whose outcome the agent knows, or 0 if there is none. This
     * makes a call safe to retry. The call applies to the first later generation that completed or
     * in which the agent arrived, or else to the open or next generation.
     *
     * @throws InvalidRequestException if the number is negative
     */
    public Builder after(long generation) {
      if (generation < 0) {
        throw new InvalidRequestException(
            "Generation %d is not valid. Specify a generation that has ended, or 0 for none."
                .formatted(generation));
      }
      this.after = Optional.of(generation);
      return this;
    }

    /**
     * Completes the generation as soon as this many agents have arrived with {@link
     * ArrivalStatus#OK}, and aborts it as soon as that becomes impossible. All agents must specify
     * the same quorum.
     *
     * @throws InvalidRequestException if the quorum is less than 1
     */
    public Builder quorum(int least) {
      if (least < 1) {
        throw new InvalidRequestException(
            "A quorum of %d is not valid. Use 1 or more.".formatted(least));
      }
      this.quorum = OptionalInt.of(least);
      return this;
    }

    /**
     * Waits for all agents until the deadline, and then continues if at least this many have
     * arrived. In that case, the outcome is {@link SyncOutcome#FORCED} and the result lists the
     * missing agents.
     *
     * <p>If agents specify different numbers, the highest applies. An agent that specifies the team
     * but no number requires the whole team. An agent that specifies neither accepts the number set
     * by the others.
     *
     * @throws InvalidRequestException if the number is less than 1
     */
    public Builder atLeast(int agents) {
      if (agents < 1) {
        throw new InvalidRequestException(
            "An \"at least\" count of %d is not valid. Use 1 or more.".formatted(agents));
      }
      this.atLeast = Optional.of(agents);
      return this;
    }

    /**
     * Attaches a value that all agents find in {@link SyncResult#payloads}, even if the generation
     * fails. The value is stored as JSON, and the whole arrival record must fit in 256 KiB.
     *
     * @param value a value that can be written as JSON. JDK values, enums and records always work.
     *     Other classes require {@code jackson-annotations} 2.21 or later. The arrival is refused
     *     if a field would be lost that is neither {@code transient} nor annotated with {@code
     *     JsonIgnore}. An agent that would read a subclass as its base class gets an exception.
     */
    public Builder payload(Object value) {
      // After status(FAILED), the value is often an exception's message, which can be null.
      this.payload =
          status == ArrivalStatus.FAILED
              ? Optional.ofNullable(value)
              : Optional.of(InternalModel.require("payload", value));
      return this;
    }

    /** Reports how the agent's own work went. The default is {@link ArrivalStatus#OK}. */
    public Builder status(ArrivalStatus value) {
      this.status = InternalModel.require("status", value);
      return this;
    }

    /**
     * Sets the grace period for restarting a registered agent that has died. If the agent is not
     * back in time, the generation ends as {@link SyncOutcome#AGENT_LOST}. The shortest grace
     * period among the waiting agents applies. The default is 15 seconds, and zero ends the wait
     * within about a second.
     *
     * @throws InvalidRequestException if the duration is negative
     */
    public Builder lossGrace(Duration value) {
      if (InternalModel.require("lossGrace", value).isNegative()) {
        throw new InvalidRequestException(
            "A loss grace period of %s is not valid. Use zero or more."
                .formatted(Durations.format(value)));
      }
      this.lossGrace = Optional.of(value);
      return this;
    }

    /** Keeps waiting until the deadline even if a required agent has died. */
    public Builder waitForLost() {
      this.lossGrace = Optional.empty();
      return this;
    }

    /**
     * Promises that the agent will not arrive at another sync point in the same run until this
     * generation ends, which makes it possible to prove a deadlock. The {@code meet} methods set
     * this option. It is false by default, because an agent that holds a future is free to arrive
     * elsewhere.
     */
    public Builder blocking(boolean value) {
      this.blocking = value;
      return this;
    }

    /**
     * Ends the generation as {@link SyncOutcome#ABORTED} within a few seconds if it can never
     * complete because its missing agents are deadlocked. Only {@linkplain #blocking blocking}
     * agents count as deadlocked, and this option implies {@code blocking}. It also applies the
     * {@linkplain #lossGrace grace period} to agents that died before the generation opened. The
     * default is false.
     */
    public Builder failFast(boolean value) {
      this.failFast = value;
      return this;
    }

    /**
     * Builds the options.
     *
     * @throws InvalidRequestException if {@link #round} is combined with {@link #after}, or {@link
     *     #quorum} with {@link #atLeast}
     */
    public SyncOptions build() {
      if (round.isPresent() && after.isPresent()) {
        throw new InvalidRequestException(
            "The options \"round\" (%d) and \"after\" (%d) cannot be combined. Use only one of them."
                .formatted(round.get(), after.get()));
      }
      if (quorum.isPresent() && atLeast.isPresent()) {
        throw new InvalidRequestException(
            "The options \"quorum\" and \"at least\" cannot be combined. Use \"quorum\" to continue as soon"
                + " as enough agents have arrived, or \"at least\" to wait for the rest until the deadline.");
      }
      return new SyncOptions(this);
    }
  }
}
