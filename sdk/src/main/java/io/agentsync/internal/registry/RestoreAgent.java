package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentOperation.Step;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * Writes a registration again if its journal has been deleted. It keeps its time, by which
 * samples and {@code exec} recognize it.
 *
 * @param replaceable the operation ID of a newer registration that may be replaced
 * @param written the record that was appended; empty before that
 */
public record RestoreAgent(
    Registration earlier, Optional<String> replaceable, Optional<Register> written)
    implements AgentOperation<RestoreAgent.Result> {

  /** What has become of the registration. */
  public sealed interface Result {}

  /** The journal was not deleted, or the same session has registered the agent since. */
  public record Intact() implements Result {}

  /** Another registration has the name. */
  public record Taken() implements Result {}

  /** The agent is registered again, as yet without its status. */
  public record Restored(Registration registration) implements Result {}

  public static RestoreAgent of(Registration earlier) {
    return new RestoreAgent(earlier, Optional.empty(), Optional.empty());
  }

  @Override
  public Step<Result> next(AgentState agent, Moment now, String freshOp) {
    if (written.isPresent()) {
      Register mine = written.get();
      return switch (agent.fate(mine.op())) {
        case COUNTED -> new Step.Done<>(new Restored(mine.after(Optional.empty())));
        case UNSEEN -> new Step.Append<>(mine, this);
        case IGNORED -> restarted().next(agent, now, freshOp);
      };
    }
    Optional<Registration> current = agent.registration();
    boolean renewed =
        earlier.session().isPresent()
            && earlier.session().equals(current.flatMap(Registration::session));
    if (renewed || agent.continues(earlier)) {
      return new Step.Done<>(new Intact());
    }
    if (current.isPresent() && !replaceable.equals(current.map(Registration::op))) {
      return earlier.process().isPresent()
          ? new Step.Done<>(new Taken())
          : new Step.CheckLiveness<>(current.get(), signs -> judge(current.get(), signs));
    }
    Register record =
        new Register(
            freshOp,
            agent.nextNumber(),
            current.map(Registration::op),
            earlier.session(),
            earlier.slot(),
            earlier.process(),
            earlier.profile(),
            earlier.since());
    return new Step.Append<>(
        record, new RestoreAgent(earlier, Optional.empty(), Optional.of(record)));
  }

  /** A Java agent under {@code exec} takes over again, if {@code exec} was the first to restore. */
  private AgentOperation<Result> judge(Registration current, SignsOfLife signs) {
    return signs.named() == ProcessLife.OWN
        ? new RestoreAgent(earlier, Optional.of(current.op()), Optional.empty())
        : new Refusal();
  }

  @Override
  public RestoreAgent restarted() {
    return of(earlier);
  }

  private record Refusal() implements AgentOperation<Result> {
    @Override
    public Step<Result> next(AgentState agent, Moment now, String freshOp) {
      return new Step.Done<>(new Taken());
    }

    @Override
    public Refusal restarted() {
      return this;
    }
  }
}
