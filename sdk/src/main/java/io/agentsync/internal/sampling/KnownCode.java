package io.agentsync.internal.sampling;

import java.util.List;

/** Recognizes kinds of code by how the qualified name of a frame's method begins. */
enum KnownCode {

  /** The JDK and common libraries. Everything else counts as the application's own code. */
  LIBRARY(
      """
      java. javax. jdk. sun. com.sun. jakarta. kotlin. kotlinx. scala. groovy. org.codehaus.groovy.
      clojure. akka. reactor. io.reactivex. io.smallrye. io.vertx. io.netty. io.grpc. io.ktor.
      okhttp3. okio. retrofit2. feign. org.apache. org.asynchttpclient. org.eclipse.jetty.
      org.glassfish. org.jboss. org.springframework. io.micronaut. io.quarkus. io.micrometer.
      io.opentelemetry. io.github.resilience4j. dev.failsafe. dev.langchain4j. org.bsc.langgraph4j.
      ai.koog. ai.djl. ai.onnxruntime. io.modelcontextprotocol. com.openai. com.anthropic.
      com.azure. com.microsoft.semantickernel. com.google.adk. com.google.api. com.google.cloud.
      com.google.common. com.google.genai. com.google.gson. software.amazon. com.amazonaws.
      com.fasterxml. tools.jackson. org.postgresql. com.mysql. org.mariadb. oracle. org.sqlite.
      org.h2. com.microsoft.sqlserver. com.zaxxer.hikari. org.hibernate. org.jooq. com.mongodb.
      redis.clients. io.lettuce. org.redisson. com.rabbitmq. org.slf4j. ch.qos.logback. org.junit.
      org.awaitility. org.assertj. io.agentsync.internal. io.agentsync.spring. io.agentsync.admin.
      io.agentsync.postgresql. io.agentsync.zookeeper. io.agentsync.Agent. io.agentsync.Agent$
      io.agentsync.AgentSynchronizer. io.agentsync.SynchronizedAgent. io.agentsync.SynchronizedAgent$
      io.agentsync.SynchronizedAgentRegistry. io.agentsync.Gathering. io.agentsync.Gathers.
      io.agentsync.SyncJob. io.agentsync.FanOut. io.agentsync.Phases.
      """),

  /** Code that only passes a call on, and whose name would tell the reader nothing. */
  PLUMBING(
      """
      java.lang.reflect. java.lang.invoke. jdk.internal.reflect. jdk.proxy com.sun.proxy.
      java.lang.Thread.run java.lang.VirtualThread.run org.springframework.aop.
      org.springframework.cglib.
      """),

  /** Sockets, and the clients that park while another thread of theirs uses the socket. */
  NETWORK(
      """
      java.net.Socket java.net.ServerSocket java.net.Datagram java.net.Inet sun.nio.ch.Net.
      sun.nio.ch.NioSocketImpl. sun.nio.ch.SocketChannelImpl. sun.nio.ch.ServerSocketChannelImpl.
      sun.nio.ch.DatagramChannelImpl. sun.nio.ch.SelectorImpl. sun.net.www.http.
      jdk.internal.net.http. okhttp3. io.grpc.stub. org.apache.hc. org.apache.http.
      org.eclipse.jetty.client. org.springframework.http.client. dev.langchain4j.http.client.
      """),

  SOCKET_READ("sun.nio.ch.NioSocketImpl.read sun.nio.ch.SocketChannelImpl.read"),

  TIMED_READ("sun.nio.ch.NioSocketImpl.timedRead"),

  /** Calls that read a whole stream, and that a timeout would end. */
  READ_TO_END(
      "java.io.InputStream.transferTo java.io.InputStream.readAllBytes java.nio.file.Files.copy"),

  /** Reading the body of an HTTP response. */
  BODY_READ(
      """
      sun.net.www.protocol.http.HttpURLConnection$HttpInputStream.read
      jdk.internal.net.http.ResponseSubscribers$HttpResponseInputStream.
      okhttp3.internal.http1.Http1ExchangeCodec$AbstractSource.read
      okhttp3.internal.http2.Http2Stream$FramingSource.read
      org.apache.http.conn.EofSensorInputStream.read
      org.apache.hc.core5.http.io.EofSensorInputStream.read
      """),

  /** Code that reads a handshake or the answer to a request, as every attempt of a loop does. */
  REQUEST(
      """
      sun.net.www. sun.security.ssl.SSLSocketImpl.startHandshake java.net.SocksSocketImpl. okhttp3.
      org.apache.hc. org.apache.http. org.postgresql. com.mysql. org.mariadb. oracle.
      com.microsoft.sqlserver. com.mongodb. redis.clients.
      """),

  /** Calls that wait until other threads have done their work. */
  AWAITING_THREADS(
      """
      java.util.concurrent.FutureTask.get java.util.concurrent.CompletableFuture.get
      java.util.concurrent.CompletableFuture.join java.util.concurrent.ForkJoinTask.
      java.util.concurrent.CountDownLatch.await java.util.concurrent.ExecutorCompletionService.
      java.util.concurrent.ThreadPoolExecutor.awaitTermination
      java.util.concurrent.ForkJoinPool.awaitTermination java.lang.Thread.join
      java.util.concurrent.StructuredTaskScope
      """),

  /** The locks that a thread waits for without being {@code BLOCKED}. */
  LOCK(
      """
      java.util.concurrent.locks.ReentrantLock java.util.concurrent.locks.ReentrantReadWriteLock
      java.util.concurrent.locks.StampedLock sun.nio.ch.FileChannelImpl.lock
      """),

  JDK("java. jdk. sun."),
  OURS("io.agentsync.internal."),

  /** A server that is waiting for its next client. */
  ACCEPT(
      "sun.nio.ch.Net.accept sun.nio.ch.NioSocketImpl.accept sun.nio.ch.ServerSocketChannelImpl.accept"),

  /** The ways to wait for input from a terminal, which have other uses too. */
  INPUT(
      "java.io.FileInputStream.read java.io.Console.read jdk.internal.org.jline. org.jline. java.lang.ProcessImpl.waitFor"),

  SLEEP("java.lang.Thread.sleep"),

  /** The pause that an application can call in place of a sleep. Locks and queues call it too. */
  TIMED_PARK("java.util.concurrent.locks.LockSupport.parkNanos"),

  /** An asynchronous task, which may be a method reference and then has no frame of its own. */
  ASYNC_TASK(
      """
      java.util.concurrent.CompletableFuture$Async java.util.concurrent.FutureTask.run
      java.util.concurrent.StructuredTaskScopeImpl$SubtaskImpl.run
      """),

  /** Where a virtual thread has left its carrier, and stays until it gets one again. */
  UNMOUNTED("java.lang.VirtualThread.park"),

  /** An event loop that is waiting for any of its connections. */
  SELECT("sun.nio.ch.SelectorImpl."),

  CHILD_PROCESS("java.lang.Process"),

  /** The native methods of the JDK that block, although their thread is {@code RUNNABLE}. */
  BLOCKING_NATIVE("java.io. java.net. sun.nio. java.lang.Process jdk.internal.misc.Unsafe.park"),

  SYNC_POINT(
      """
      io.agentsync.internal.session.SyncFuture. io.agentsync.internal.session.AwaitedFuture.
      io.agentsync.internal.session.LeadCall.
      """),

  /** The main loop of a thread in a pool. */
  POOL(
      """
      java.util.concurrent.ThreadPoolExecutor.runWorker java.util.concurrent.ForkJoinPool.runWorker
      org.apache.tomcat.util.threads.ThreadPoolExecutor.runWorker
      kotlinx.coroutines.scheduling.CoroutineScheduler$Worker.runWorker
      """),

  /** Where a thread in a pool waits for its next task. */
  IDLE(
      """
      java.util.concurrent.ThreadPoolExecutor.getTask java.util.concurrent.ForkJoinPool.awaitWork
      org.apache.tomcat.util.threads.ThreadPoolExecutor.getTask
      """);

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
  private final List<String> prefixes;

  KnownCode(String prefixes) {
    this.prefixes = List.of(prefixes.strip().split("\\s+"));
  }

  boolean includes(StackTraceElement frame) {
    return includes(frame.getClassName() + "." + frame.getMethodName());
  }

  boolean includes(String method) {
    for (String prefix : prefixes) {
      if (method.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  boolean isIn(List<StackTraceElement> frames) {
    return frames.stream().anyMatch(this::includes);
  }
}
