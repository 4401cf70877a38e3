package io.agentsync.internal.session.watch;

import io.agentsync.internal.engine.ExpiringSessions;
import io.agentsync.internal.follow.ArrivalProcesses;
import io.agentsync.internal.restart.RestartRule.Doubt;
import io.agentsync.internal.session.agents.Takeovers;
import io.agentsync.internal.session.context.ClockInquiries;
import io.agentsync.internal.session.context.LifeInquiry;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the checks for a restart share among all sync points of a session (SP-26). */
public final class ProcessStart {

  /** For an engine that does not state its own. */
  private static final Duration USUAL_SESSION_TIMEOUT = Duration.ofSeconds(10);

  /** ZooKeeper expires sessions only at each tick, and a hold checks once a second. */
  private static final Duration MARGIN = Duration.ofSeconds(4);

  private final SessionContext context;
  private final Moment began;
  private final Takeovers takeovers;
  private final @Nullable ClockInquiries inquiries;
  private final Map<JournalName, ArrivalHold> holds = RecentlyUsed.map();

  /**
   * Describes the start of a session.
   *
   * @param inquiries null if the store has no server
   */
  public ProcessStart(
      SessionContext context,
      Moment began,
      Takeovers takeovers,
      @Nullable ClockInquiries inquiries) {
    this.context = context;
    this.began = began;
    this.takeovers = takeovers;
    this.inquiries = inquiries;
  }

  Moment ofSession() {
    return began;
  }

  /** Returns the latest moment at which an agent of this session may have started. */
  Moment latest() {
    return takeovers.latest().orElse(began);
  }

  boolean canHold() {
    return inquiries != null && !context.store().onOneMachine();
  }

  /** Returns the latest hold at a sync point. */
  Optional<ArrivalHold> holdAt(JournalName point) {
    return Optional.ofNullable(holds.get(point));
  }

  ArrivalHold beginHold(JournalName point, Barrier open, Doubt doubt, ArrivalProcesses processes) {
    Duration timeout =
        context.store() instanceof ExpiringSessions engine
            ? engine.sessionTimeout()
            : USUAL_SESSION_TIMEOUT;
    Set<String> asked =
        doubt.sessions().stream().map(processes::latest).collect(Collectors.toSet());
    Set<String> dead =
        open.claims().stream()
            .flatMap(it -> it.session().stream())
            .filter(processes::isDead)
            .collect(Collectors.toSet());
    LifeInquiry inquiry = Objects.requireNonNull(inquiries).askForLife(asked, timeout.plus(MARGIN));
    ArrivalHold hold = new ArrivalHold(open, dead, inquiry, context.ticker());
    holds.put(point, hold);
    return hold;
  }
}
