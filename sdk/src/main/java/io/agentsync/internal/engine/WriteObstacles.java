package io.agentsync.internal.engine;

import java.util.Optional;

/** A store that can tell, without writing, that no agent can write to it. */
public interface WriteObstacles {

  /**
   * Returns what keeps all agents from writing, as a lowercase clause. A limit that applies only to
   * this client, such as a read-only role, mount or standby, does not count.
   */
  Optional<String> writeObstacle();
}
