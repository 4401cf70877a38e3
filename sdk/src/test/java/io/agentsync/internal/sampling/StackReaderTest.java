package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads the stacks of libraries that the tests do not depend on. */
class StackReaderTest {

  private static final int NATIVE_LINE = -2;

  @ParameterizedTest
  @CsvSource({
    "dev.langchain4j.model.chat.ChatModel.chat, ChatModel.chat",
    "okhttp3.internal.connection.RealCall.execute, RealCall.execute",
    "org.postgresql.jdbc.PgStatement.execute, PgStatement.execute",
    "org.springframework.web.client.RestTemplate.exchange, RestTemplate.exchange",
    "kotlin.io.TextStreamsKt.readText, TextStreamsKt.readText"
  })
  void namesTheLibraryMethodThatTheApplicationCalled(String frame, String call) {
    assertThat(read("sun.nio.ch.NioSocketImpl.read", frame, "com.acme.Reviewer.ask").describe())
        .isEqualTo(
            "its thread main is blocked on the network in %s, called from Reviewer.ask(Source.java:88)",
            call);
  }

  @Test
  void theClassesOfTheApiAreNotTakenForTheApplication() {
    ThreadEvidence evidence =
        read(
            "java.lang.Thread.sleep",
            "io.agentsync.internal.barrier.PhaseWaits.meet",
            "io.agentsync.Phases.advance",
            "com.acme.Reviewer.ask");

    assertThat(evidence.describe()).contains("Phases.advance, called from Reviewer.ask");
  }

  @Test
  void aWriteLockWithoutAnOwnerMayBeBlockedByTheThreadsOwnReadLock() {
    String lock = "java.util.concurrent.locks.ReentrantReadWriteLock$WriteLock.lock";

    assertThat(read(lock, "Cache.refresh").describe()).contains("if it holds the read lock itself");
  }

  @ParameterizedTest
  @CsvSource({
    "java.util.concurrent.ThreadPoolExecutor.getTask, OTHERS",
    "java.util.concurrent.LinkedBlockingQueue.take, OTHERS",
    "sun.nio.ch.Net.accept, OTHERS",
    "io.agentsync.internal.session.SyncFuture.block, OTHERS",
    "io.agentsync.internal.job.FanOutLead.await, OTHERS",
    "java.util.concurrent.FutureTask.get, NOBODY",
    "sun.nio.ch.NioSocketImpl.read, NOBODY",
    "java.lang.Thread.sleep, NOBODY"
  })
  void knowsWhichCallsWaitForOthers(String frame, WaitsFor expected) {
    ThreadEvidence seen = read(frame, "Service.work", "io.agentsync.internal.job.ResumedRun.hold");

    assertThat(StackReader.waitsFor(seen)).isEqualTo(expected);
  }

  @Test
  void skipsProxies() {
    ThreadEvidence evidence =
        read(
            "org.springframework.jdbc.core.JdbcTemplate.query",
            "java.lang.reflect.Method.invoke",
            "org.springframework.aop.framework.CglibAopProxy.intercept",
            "com.acme.Drafts$$SpringCGLIB$$0.load",
            "com.acme.Reviewer.ask");

    assertThat(evidence.describe()).contains("JdbcTemplate.query, called from Reviewer.ask");
  }

  @Test
  void aClientThatSleepsBeforeARetryIsNotWaitingForTheNetwork() {
    assertThat(read("java.lang.Thread.sleep", "okhttp3.Retry.intercept", "Reviewer.ask").state())
        .isEqualTo(State.WAITING);
  }

  @ParameterizedTest
  @CsvSource({
    "pool-12-thread-3, pool-12",
    "ForkJoinPool-1-worker-2, ForkJoinPool-1",
    "task-7, task",
    "reviewers, reviewers",
    "7, 7"
  })
  void aPoolIsNamedAfterItsThreads(String thread, String pool) {
    ThreadDump dump = dump(thread, List.of("java.util.concurrent.ThreadPoolExecutor.runWorker"));

    assertThat(StackReader.read(dump, false, 0).pool()).contains(pool);
  }

  @ParameterizedTest
  @EnumSource(State.class)
  void aDescriptionStaysShort(State state) {
    String name = "x".repeat(1000);
    Optional<String> frame = Optional.of(name);
    List<String> owners = List.of("a" + name, "b" + name, "a" + name);

    assertThat(
            new ThreadEvidence(name, state, frame, frame, List.of(), owners, frame, 0).describe())
        .hasSizeLessThan(330);
  }

  @Test
  void aVirtualThreadThatIsWaitingForACarrierIsNotComputing() {
    List<String> stack = List.of("java.lang.VirtualThread.parkNanos", "Reviewer.poll");

    assertThat(StackReader.isRunning(dump("#7", Thread.State.RUNNABLE, stack))).isFalse();
  }

  private static ThreadEvidence read(String... methods) {
    return StackReader.read(dump("main", List.of(methods)), false, 0);
  }

  static ThreadDump dump(String thread, List<String> methods) {
    return dump(thread, Thread.State.WAITING, methods);
  }

  static ThreadDump dump(String thread, Thread.State state, List<String> methods) {
    List<StackTraceElement> stack = methods.stream().map(StackReaderTest::frame).toList();
    return new ThreadDump(thread, state, stack);
  }

  private static StackTraceElement frame(String method) {
    int dot = method.lastIndexOf('.');
    return new StackTraceElement(
        method.substring(0, dot),
        method.substring(dot + 1),
        "Source.java",
        method.endsWith("0") ? NATIVE_LINE : 88);
  }
}
