package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.Optional;

/** Says whose timeout has ended a wait, since the first deadline ends it for everyone (SP-10). */
public final class TimeoutOwner {

  private TimeoutOwner() {}

  /**
   * Returns a phrase such as {@code bob's timeout of 2s}, unless that is the caller's timeout too.
   * For an observer, it is empty if all recorded timeouts are the same.
   */
  public static Optional<Text> of(Generation ended, Optional<JoinRequest> caller) {
    Deadline passed = ended.deadlines.passed().orElse(null);
    if (passed == null) {
      return Optional.empty();
    }
    for (Extend extension : ended.extensions()) {
      if (passed.isSetBy(extension.op())) {
        Text original = words(ended, ended.deadlines.extended().orElseThrow());
        return Optional.of(Text.of(original, ", as extended by ", extension.actor()));
      }
    }
    // Without an arrival, a lead has renewed the deadline, and so each worker has its own (G-16).
    boolean isNews = ended.arrivalOf(passed).isPresent() && differs(ended, passed.after(), caller);
    return isNews ? Optional.of(words(ended, passed)) : Optional.empty();
  }

  private static boolean differs(Generation ended, Duration passed, Optional<JoinRequest> caller) {
    JoinRequest call = caller.orElse(null);
    if (call != null && call.timeout().isPresent()) {
      return differ(passed, call.timeout().get());
    } else if (call != null && call.view().isPresent()) {
      // No record has the caller's default. It only matters if the caller would have waited longer.
      Duration usual = call.view().get().timeout();
      return usual.compareTo(passed) > 0 && differ(passed, usual);
    }
    return differ(passed, ended.spec().timeout())
        || ended.waits().stream().anyMatch(it -> differ(passed, it.timeout().orElse(passed)));
  }

  /** On a server, an arrival shortens its timeout by the time that it has taken to get there. */
  private static boolean differ(Duration one, Duration other) {
    return one.minus(other).abs().toMillis() > Math.min(2_000, one.toMillis() / 5);
  }

  private static Text words(Generation ended, Deadline deadline) {
    String timeout = "timeout of " + Phrases.time(deadline.after());
    Arrive owner = ended.arrivalOf(deadline).orElse(null);
    if (owner == null) {
      return Text.of("a ", timeout);
    } else if (deadline.after().equals(ended.spec().timeout()) && ended.hasDeclaredTimeout()) {
      return Text.of("its declared ", timeout);
    } else if (owner.timeout().isEmpty()) {
      return Text.format("the %s with which %s opened it", timeout, Text.agent(owner.agent()));
    }
    // An arrival that names no team opens a generation with the previous spec (SP-2).
    return owner.timeout().get().equals(deadline.after())
        ? Text.of(Text.agent(owner.agent()), "'s ", timeout)
        : Text.format("the %s that it kept from its previous generation", timeout);
  }
}
