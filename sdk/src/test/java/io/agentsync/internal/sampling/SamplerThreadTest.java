package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.machine.SystemTime;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The sampler has one thread, and only while there are agents. */
@Timeout(60)
class SamplerThreadTest {

  private final Set<Thread> before = Thread.getAllStackTraces().keySet();
  private final ThreadSampler sampler = new ThreadSampler(SystemTime.INSTANCE, new JvmProbe());
  private final SampledAgents one = session();
  private final SampledAgents other = session();

  @AfterEach
  void close() {
    one.close();
    other.close();
  }

  @Test
  void allSessionsShareOneDaemonThread() {
    one.add(AgentJournals.of("a"));
    other.add(AgentJournals.of("b"));

    assertThat(thread().isDaemon()).isTrue();
  }

  @Test
  @Tag("needs-time")
  void theThreadEndsWithTheLastAgent_andStartsAgainWithTheNext() throws Exception {
    one.add(AgentJournals.of("a"));
    Thread first = thread();

    one.remove(AgentJournals.of("a"));
    first.join();
    one.add(AgentJournals.of("b"));

    assertThat(thread()).isNotSameAs(first);
  }

  @Test
  void theThreadDoesNotKeepTheClassLoaderOfTheFirstAgent() throws Exception {
    try (URLClassLoader loader = new URLClassLoader(new URL[0])) {
      Thread agent = new Thread(() -> one.add(AgentJournals.of("a")));
      agent.setContextClassLoader(loader);
      agent.start();
      agent.join();

      assertThat(thread().getContextClassLoader()).isNotSameAs(loader);
    }
  }

  private SampledAgents session() {
    return new SampledAgents(SystemTime.INSTANCE, (agent, sample) -> true, sampler);
  }

  private Thread thread() {
    Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
    started.removeIf(it -> before.contains(it) || !it.getName().equals("agent-sync-sampler"));
    assertThat(started).hasSize(1);
    return started.iterator().next();
  }
}
