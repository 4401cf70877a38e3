package io.agentsync.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * The locks that the threads of one connection have taken. A lock ends with its ZooKeeper session,
 * and a suspended process cannot know that in time. So each removal is a transaction that also
 * checks the znodes of its thread's locks, and the ensemble refuses it if one of them is gone.
 */
final class HeldLocks {

  /** The refusal of a removal whose thread has lost a lock. */
  static final class LostException extends KeeperException {
    private static final long serialVersionUID = 1L;

    LostException() {
      super(Code.RUNTIMEINCONSISTENCY);
    }
  }

  private record Held(String znode, Thread thread) {}

  private final Map<String, Held> byToken = new ConcurrentHashMap<>();

  /** Notes that the calling thread has taken a lock. */
  void add(String token, String znode) {
    byToken.put(token, new Held(znode, Thread.currentThread()));
  }

  void remove(String token) {
    byToken.remove(token);
  }

  /** Returns a transaction that takes effect only if the calling thread still has all its locks. */
  ZnodeRequest<Boolean> guard(List<Op> changes) {
    List<Op> all = new ArrayList<>();
    for (Held lock : byToken.values()) {
      if (lock.thread().equals(Thread.currentThread())) {
        all.add(Op.check(lock.znode(), -1));
      }
    }
    int checks = all.size();
    all.addAll(changes);
    return client -> {
      ZnodeRequest.Answer<Boolean> answer = new ZnodeRequest.Answer<>();
      client.multi(
          all,
          (code, node, context, results) -> {
            if (results != null && results.stream().limit(checks).anyMatch(HeldLocks::isMissing)) {
              answer.completeExceptionally(new LostException());
            } else {
              answer.complete(code, "", true);
            }
          },
          null);
      return answer;
    };
  }

  private static boolean isMissing(OpResult check) {
    return check instanceof OpResult.ErrorResult error
        && error.getErr() == KeeperException.Code.NONODE.intValue();
  }
}
