package io.agentsync.internal.sampling;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Inspects this JVM's threads. It uses {@link ManagementProbe}, or reports only states and stacks
 * in a runtime without {@code java.management}.
 */
final class JvmProbe implements ThreadProbe {

  private @Nullable ThreadProbe management;
  private boolean unavailable;

  /** Loads the module on first use, so that agents that never pause do not pay for it. */
  private @Nullable ThreadProbe management() {
    if (management == null && !unavailable) {
      try {
        management = ManagementProbe.create();
      } catch (LinkageError | RuntimeException e) {
        unavailable = true;
      }
    }
    return management;
  }

  @Override
  public long cpuNanos(Thread thread) {
    ThreadProbe probe = thread.isVirtual() ? null : management();
    return probe == null ? UNKNOWN : probe.cpuNanos(thread);
  }

  @Override
  public long gcMillis() {
    ThreadProbe probe = management();
    return probe == null ? UNKNOWN : probe.gcMillis();
  }

  @Override
  public Map<Thread, ThreadDump> dump(Set<Thread> threads) {
    ThreadProbe probe = management();
    return probe == null ? ThreadDump.ofEach(threads.stream()) : probe.dump(threads);
  }

  @Override
  public Optional<Set<Long>> workingThreads() {
    ThreadProbe probe = management();
    return probe == null ? Optional.empty() : probe.workingThreads();
  }
}
