package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Explores all orders of the steps of {@link Notifications}: whatever the order, each agent is
 * woken, without the look once a second that would hide a lost wake-up.
 */
class LeaderExplorationTest {

  /** A step that is left out or comes at a wrong time; then an agent can sleep on. */
  enum Flaw {
    LEADER_WAKES_NO_FOLLOWER,
    LEADER_WAKES_A_FOLLOWER_BEFORE_IT_LEAVES,
    SETTLED_LEADER_IS_NOT_WOKEN,
    FUTURES_DO_NOT_ENSURE_A_LEADER
  }

  @Test
  void w1_eachAgentIsWoken() {
    assertThat(stuck(null)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void w1_withoutOneOfTheStepsAnAgentSleepsOn(Flaw flaw) {
    assertThat(stuck(flaw)).isNotEmpty();
  }

  // Calls 0 and 1 are those of agents that block, call 2 is a future.
  private static final int FUTURE = 2;
  private static final int THREAD = 3;

  /** Settles call 0, as another thread of the process. */
  private static final int LOCAL = 4;

  /** Ends the generation of calls 1 and 2, as another process. */
  private static final int REMOTE = 5;

  private static final int NONE = -1;
  private static final int DONE = 99;

  /** Returns the states in which no thread can take a step, although a call waits. */
  private static Set<State> stuck(@Nullable Flaw flaw) {
    Set<State> seen = new HashSet<>();
    Set<State> stuck = new HashSet<>();
    Deque<State> left = new ArrayDeque<>(List.of(State.beginning(0), State.beginning(FUTURE)));
    while (!left.isEmpty()) {
      State state = left.pop();
      boolean moved = false;
      for (int thread = 0; thread <= REMOTE; thread++) {
        State next = state.copy();
        if (next.step(thread, flaw)) {
          moved = true;
          if (seen.add(next)) {
            left.push(next);
          }
        }
      }
      if (!moved && state.waits()) {
        stuck.add(state);
      }
    }
    return stuck;
  }

  /** What the threads share, and the next step of each. */
  private static final class State {

    private static final int NOTIFIED = 1;

    final int[] next = new int[REMOTE + 1];
    int leader = THREAD;
    final BitSet begun = new BitSet();
    final BitSet settled = new BitSet();
    final BitSet followers = new BitSet();
    final BitSet permits = new BitSet();
    final BitSet wakes = new BitSet();

    /** The notification thread is the leader, and the first calls are done. */
    static State beginning(int done) {
      State state = new State();
      state.next[THREAD] = 4;
      Arrays.fill(state.next, 0, done, DONE);
      state.begun.set(0, done);
      state.settled.set(0, done);
      return state;
    }

    /** Returns whether an agent has not gone on, or the future is not completed. */
    boolean waits() {
      return next[0] != DONE || next[1] != DONE || !settled.get(FUTURE);
    }

    State copy() {
      State copy = new State();
      System.arraycopy(next, 0, copy.next, 0, next.length);
      copy.leader = leader;
      copy.begun.or(begun);
      copy.settled.or(settled);
      copy.followers.or(followers);
      copy.permits.or(permits);
      copy.wakes.or(wakes);
      return copy;
    }

    /** Lets a thread take its next step; returns false if it has to wait, or is done. */
    boolean step(int thread, @Nullable Flaw flaw) {
      int then =
          switch (thread) {
            case FUTURE -> future(next[thread], flaw);
            case THREAD -> notificationThread(next[thread]);
            case LOCAL -> otherThread(next[thread], flaw);
            case REMOTE -> otherProcess();
            default -> agent(thread, next[thread], flaw);
          };
      boolean moved = then != NONE;
      next[thread] = moved ? then : next[thread];
      return moved;
    }

    private int agent(int call, int step, @Nullable Flaw flaw) {
      boolean early = flaw == Flaw.LEADER_WAKES_A_FOLLOWER_BEFORE_IT_LEAVES;
      switch (step) {
        case 0 -> begun.set(call);
        case 1 -> followers.set(call);
        case 2 -> {
          return settled.get(call) ? 8 : 3;
        }
        case 3 -> {
          return becomesLeader(call) ? 4 : 7;
        }
        case 4 -> {
          return settled.get(call) ? 6 : 5;
        }
        case 5 -> {
          return listen(call) ? 4 : NONE;
        }
        case 6 -> {
          if (early) {
            wakeFollower();
          }
          leader = NONE;
          return 2;
        }
        case 7 -> {
          return takePermit(call) ? 2 : NONE;
        }
        case 8 -> followers.clear(call);
        case 9 -> {
          boolean goesOn = anyWaits() && !early && flaw != Flaw.LEADER_WAKES_NO_FOLLOWER;
          return goesOn ? 10 : DONE;
        }
        case 10 -> {
          return leader == NONE ? 11 : DONE;
        }
        case 11 -> {
          wakeFollower();
          return DONE;
        }
        default -> {
          return NONE;
        }
      }
      return step + 1;
    }

    private int future(int step, @Nullable Flaw flaw) {
      if (step == 0) {
        begun.set(FUTURE);
      } else if (step == 1 && leader == NONE && flaw != Flaw.FUTURES_DO_NOT_ENSURE_A_LEADER) {
        permits.set(THREAD);
      }
      return step < 2 ? step + 1 : NONE;
    }

    private int notificationThread(int step) {
      return switch (step) {
        case 0 -> anyWaits() && leader == NONE && !wakeBlocked() ? 2 : 1;
        case 1 -> takePermit(THREAD) ? 0 : NONE;
        case 2 -> becomesLeader(THREAD) ? 3 : 0;
        case 3 -> listen(THREAD) ? 4 : NONE;
        default -> {
          leader = NONE;
          yield 0;
        }
      };
    }

    private int otherThread(int step, @Nullable Flaw flaw) {
      if (step == 0 && begun.get(0)) {
        settled.set(0);
        return 1;
      }
      if (step != 1) {
        return NONE;
      }
      wake(0, flaw);
      return 2;
    }

    private void wake(int call, @Nullable Flaw flaw) {
      if (leader == call && flaw != Flaw.SETTLED_LEADER_IS_NOT_WOKEN) {
        wakes.set(0);
      } else {
        permits.set(call);
      }
    }

    private int otherProcess() {
      boolean ends = next[REMOTE] == 0 && begun.get(1) && begun.get(FUTURE);
      wakes.set(NOTIFIED, wakes.get(NOTIFIED) || ends);
      return ends ? DONE : NONE;
    }

    private boolean becomesLeader(int thread) {
      boolean vacant = leader == NONE;
      leader = vacant ? thread : leader;
      return vacant;
    }

    /** Settles calls if their generation has ended; returns false if there was no notification. */
    private boolean listen(int thread) {
      boolean heard = !wakes.isEmpty();
      if (wakes.get(NOTIFIED)) {
        settled.set(1, THREAD);
        permits.set(1, permits.get(1) || thread != 1);
      }
      wakes.clear();
      return heard;
    }

    private boolean takePermit(int thread) {
      boolean given = permits.get(thread);
      permits.clear(thread);
      return given;
    }

    private boolean anyWaits() {
      return begun.cardinality() > settled.cardinality();
    }

    private void wakeFollower() {
      if (!wakeBlocked()) {
        permits.set(THREAD);
      }
    }

    private boolean wakeBlocked() {
      for (int call = followers.nextSetBit(0); call >= 0; call = followers.nextSetBit(call + 1)) {
        if (!settled.get(call)) {
          permits.set(call);
          return true;
        }
      }
      return false;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof State state && toString().equals(state.toString());
    }

    @Override
    public int hashCode() {
      return toString().hashCode();
    }

    @Override
    public String toString() {
      return "next %s, leader %d, begun %s, settled %s, followers %s, permits %s, wakes %s"
          .formatted(Arrays.toString(next), leader, begun, settled, followers, permits, wakes);
    }
  }
}
