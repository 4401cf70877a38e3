package io.agentsync.model.report;

import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One round of a team in a {@link JobStory}.
 *
 * @param team the IDs of the team's phases
 * @param phases those that the team has reached, each after the meetings of subsets within it
 * @param changes who has joined or left the team in this round
 */
public record Round(
    List<String> team, long number, List<Phase> phases, List<MemberChange> changes) {

  /** Returns whether the team has completed the round's last phase. */
  public boolean completed() {
    return phases.stream().anyMatch(it -> it.completed() && it.id().equals(team.getLast()));
  }

  /**
   * One phase in one round.
   *
   * @param round a subset counts its own rounds
   * @param from when the work began or, if the store no longer knows, the first arrival
   * @param to when it completed, or else the end of the story
   * @param attempts empty if no member has arrived
   */
  public record Phase(
      String id,
      long round,
      Instant from,
      Instant to,
      boolean completed,
      List<Wait> attempts,
      List<Turn> turns) {
    /** Returns the time from the first arrival to the end of the last attempt. */
    public Duration waited() {
      return lastAttempt()
          .map(it -> JobStory.between(attempts.get(0).from(), it.to()))
          .orElse(Duration.ZERO);
    }

    public Optional<Turn> turnOf(String member) {
      return turns.stream().filter(it -> it.member().equals(member)).findFirst();
    }

    public Optional<Wait> lastAttempt() {
      return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
    }
  }

  /**
   * One member's part in a phase.
   *
   * @param worked includes its failed tries, but not the time in which it was down or waiting for
   *     other members; empty if that is unknown
   * @param arrived when it finished the work that counts
   * @param payload what it brought last
   */
  public record Turn(
      String member,
      State state,
      Optional<Duration> worked,
      Optional<Instant> arrived,
      Optional<StoredPayload> payload,
      List<Fault> faults) {}

  /** What became of a turn. */
  public enum State {
    ARRIVED,
    WORKING,
    /** The member is waiting at another sync point, such as the meeting of a subset. */
    ELSEWHERE,
    EXCUSED,
    /** A withdrawal or an abort has undone the member's arrival. */
    UNDONE,
    MISSING
  }
}
