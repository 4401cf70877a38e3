package io.agentsync.internal.sampling;

import io.agentsync.internal.machine.Terminals;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.internal.thread.StagePool;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import io.agentsync.model.text.Frames;
import io.agentsync.model.text.FreeText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Turns the dump of a thread into evidence: what it is waiting for, and where. */
final class StackReader {

  private static final String NATIVE = "(Native Method)";

  /** Longer chains of locks are too long to read in a message. */
  private static final int MOST_OWNERS = 8;

  /** Applications choose the names of threads, and some put whole requests into them. */
  private static final int LONGEST_NAME = 100;

  /** The number at the end of the name of a pool's thread, as in {@code pool-1-thread-3}. */
  private static final Pattern WORKER_NUMBER =
      Pattern.compile("([-_ ](thread|worker))?[-_ #]*\\d+$");

  /** The public types behind the JDK's implementation classes. */
  private static final Map<String, String> PUBLIC_NAMES =
      Map.ofEntries(
          Map.entry("jdk.internal.net.http.HttpClientFacade", "HttpClient"),
          Map.entry("jdk.internal.net.http.HttpClientImpl", "HttpClient"),
          Map.entry("sun.net.www.protocol.https.HttpsURLConnectionImpl", "HttpsURLConnection"),
          Map.entry("sun.nio.ch.FileChannelImpl", "FileChannel"),
          Map.entry("sun.nio.ch.SocketChannelImpl", "SocketChannel"),
          Map.entry("sun.nio.ch.SelectorImpl", "Selector"),
          Map.entry("java.lang.ProcessImpl", "Process"),
          Map.entry("java.util.concurrent.FutureTask", "Future"),
          Map.entry("java.util.concurrent.ThreadPerTaskExecutor", "ExecutorService"),
          Map.entry("java.util.concurrent.StructuredTaskScopeImpl", "StructuredTaskScope"),
          Map.entry("io.agentsync.internal.session.AwaitedFuture", "CompletableFuture"));

  private static final String READING_FROM_CHILD = "ProcessPipeInputStream.read";

  /** The streams that say more than the reader or writer that the application has called. */
  private static final Map<String, String> STREAMS =
      Map.of(
          "java.lang.System$In", "System.in.read",
          "java.lang.Process$PipeInputStream", READING_FROM_CHILD,
          "java.lang.Process$PipeOutputStream", "ProcessPipeOutputStream.write");

  private StackReader() {}

  /** Returns the evidence about a thread that does not need to be dumped. */
  static ThreadEvidence withoutStack(Thread thread, State state, int gcPercent) {
    return new ThreadEvidence(
        shorten(ThreadRef.of(thread).name()),
        state,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        gcPercent);
  }

  /**
   * Interprets a dump.
   *
   * @param mayBeComputing false if the thread is known to use next to no CPU time
   */
  static ThreadEvidence read(ThreadDump dump, boolean mayBeComputing, int gcPercent) {
    List<StackTraceElement> stack = dump.stack().stream().filter(it -> !isGenerated(it)).toList();
    List<StackTraceElement> inLibrary = inLibrary(dump);
    Optional<StackTraceElement> own = stack.stream().skip(inLibrary.size()).findFirst();
    return new ThreadEvidence(
        shorten(dump.name()),
        state(dump, inLibrary, mayBeComputing),
        streamIn(inLibrary).or(() -> call(inLibrary, own.isPresent()).map(StackReader::method)),
        own.map(frame -> method(frame) + position(frame)),
        stack.stream().limit(Frames.MOST).map(StackReader::qualified).toList(),
        dump.lockOwners().stream().limit(MOST_OWNERS).map(StackReader::shorten).toList(),
        KnownCode.POOL.isIn(stack) && !StagePool.owns(dump.name())
            ? Optional.of(poolOf(shorten(dump.name())))
            : Optional.empty(),
        gcPercent);
  }

  private static Optional<String> streamIn(List<StackTraceElement> call) {
    return call.stream()
        .map(it -> STREAMS.get(it.getClassName()))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** Returns the frames of the library call that the thread is in. */
  static List<StackTraceElement> inLibrary(ThreadDump dump) {
    return dump.stack().stream()
        .filter(it -> !isGenerated(it))
        .takeWhile(KnownCode.LIBRARY::includes)
        .toList();
  }

  /** Adds to the evidence what the stack alone does not show. */
  static ThreadEvidence revised(ThreadEvidence seen, State state, List<String> busyThreads) {
    return new ThreadEvidence(
        seen.name(),
        state,
        seen.call(),
        seen.caller(),
        seen.frames(),
        seen.lockOwners(),
        seen.pool(),
        seen.gcPercent(),
        busyThreads.stream().map(StackReader::shorten).toList());
  }

  private static State state(
      ThreadDump dump, List<StackTraceElement> inLibrary, boolean mayBeComputing) {
    if (dump.deadlocked()) {
      return State.DEADLOCKED;
    } else if (KnownCode.SYNC_POINT.isIn(inLibrary)) {
      return State.AT_SYNC_POINT;
    } else if (mayBeComputing && isRunning(dump)) {
      return State.COMPUTING;
    } else if (dump.state() == Thread.State.BLOCKED
        || !dump.lockOwners().isEmpty()
        || KnownCode.LOCK.isIn(inLibrary)) {
      return State.LOCK;
    }
    // A client that sleeps between two attempts is not waiting for the other side.
    return KnownCode.NETWORK.isIn(inLibrary) && !KnownCode.SLEEP.isIn(inLibrary)
        ? State.NETWORK
        : State.WAITING;
  }

  /** Returns whether a thread is known to be in something that no sync point can hold up. */
  static boolean isOtherWork(ThreadDump dump) {
    List<StackTraceElement> call = inLibrary(dump);
    return switch (state(dump, call, true)) {
      case AT_SYNC_POINT -> false;
      case WAITING -> KnownCode.SLEEP.isIn(call) || KnownCode.CHILD_PROCESS.isIn(call);
      default -> true;
    };
  }

  /**
   * Returns whether a thread is running or sleeping in a task of the application. The threads that
   * a client or a server keeps for itself do not count, and neither does a wait for a lock, since
   * the agent's own thread may be holding it.
   */
  static boolean isBackgroundWork(ThreadDump dump) {
    List<StackTraceElement> call = inLibrary(dump);
    ThreadEvidence seen = read(dump, true, 0);
    boolean inTask = seen.caller().isPresent() || KnownCode.ASYNC_TASK.isIn(call);
    if (!inTask || KnownCode.SELECT.isIn(call) || waitsFor(seen) == WaitsFor.OTHERS) {
      return false;
    }
    return switch (seen.state()) {
      case COMPUTING, NETWORK -> true;
      case WAITING ->
          dump.state() == Thread.State.RUNNABLE
              || isOtherWork(dump)
              || (!call.isEmpty() && KnownCode.TIMED_PARK.includes(call.getLast()));
      default -> false;
    };
  }

  static boolean isRunning(ThreadDump dump) {
    if (dump.state() == Thread.State.BLOCKED || dump.stack().isEmpty()) {
      return false;
    }
    StackTraceElement top = dump.stack().getFirst();
    if (KnownCode.UNMOUNTED.includes(top)) {
      return false;
    } else if (dump.state() != Thread.State.RUNNABLE) {
      // A virtual thread's state is read after its stack, and no thread parks in its own code.
      return !top.isNativeMethod() && !KnownCode.LIBRARY.includes(top);
    }
    // The JVM does not know what native code does, so only the JDK's own can count as computing.
    return !top.isNativeMethod()
        || (top.getClassName().startsWith("java.") && !KnownCode.BLOCKING_NATIVE.includes(top));
  }

  /** Returns the method that the application called or, if it has no frame, the innermost one. */
  private static Optional<StackTraceElement> call(
      List<StackTraceElement> inLibrary, boolean hasCaller) {
    if (hasCaller) {
      return inLibrary.stream()
          .filter(frame -> !KnownCode.PLUMBING.includes(frame))
          .reduce((inner, outer) -> outer);
    }
    return inLibrary.stream()
        .filter(KnownCode.IDLE::includes)
        .findFirst()
        .or(() -> inLibrary.stream().findFirst());
  }

  /** Recognizes the classes that the JVM and frameworks generate for lambdas and proxies. */
  static boolean isGenerated(StackTraceElement frame) {
    String type = frame.getClassName();
    return type.contains("$$Lambda")
        || type.contains("CGLIB$$")
        || type.contains("$Proxy")
        || type.contains("/");
  }

  private static String poolOf(String thread) {
    String pool = WORKER_NUMBER.matcher(thread).replaceFirst("");
    // Threads without names do not tell which pool they are in.
    return pool.isEmpty() && !thread.startsWith("#") ? thread : pool;
  }

  /** Returns a name such as {@code HttpClient.send}. */
  private static String method(StackTraceElement frame) {
    String type = frame.getClassName();
    String simple = type.substring(type.lastIndexOf('.') + 1);
    return PUBLIC_NAMES.getOrDefault(type, simple) + "." + frame.getMethodName();
  }

  static String qualified(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName() + position(frame);
  }

  /** Returns whom a blocked thread is waiting for. */
  static WaitsFor waitsFor(ThreadEvidence seen) {
    if (mayWaitForInput(seen) && Terminals.ofPlatform().isTerminal(0)) {
      return WaitsFor.PERSON;
    }
    List<String> inJdk = seen.frames().stream().takeWhile(KnownCode.JDK::includes).toList();
    boolean isInOurCall =
        seen.state() != State.LOCK
            && seen.frames().stream()
                .skip(inJdk.size())
                .limit(1)
                .anyMatch(KnownCode.OURS::includes);
    boolean isIdle =
        seen.frames().stream()
                .anyMatch(it -> KnownCode.IDLE.includes(it) || KnownCode.ACCEPT.includes(it))
            || seen.call().filter(it -> it.matches(".*(Queue|Deque)\\.take.*")).isPresent();
    return isInOurCall || isIdle ? WaitsFor.OTHERS : WaitsFor.NOBODY;
  }

  /** There are other ways to read the standard input than {@code System.in}, or to pass it on. */
  private static boolean mayWaitForInput(ThreadEvidence seen) {
    return seen.frames().stream().anyMatch(KnownCode.INPUT::includes)
        && !seen.call().equals(Optional.of(READING_FROM_CHILD));
  }

  /** Returns whether the innermost frame is one in which a thread blocks. */
  static boolean endsInBlockingCall(ThreadEvidence evidence) {
    String innermost = evidence.frames().isEmpty() ? "" : evidence.frames().getFirst();
    return innermost.endsWith(NATIVE) || KnownCode.UNMOUNTED.includes(innermost);
  }

  private static String position(StackTraceElement frame) {
    if (frame.getFileName() == null || frame.getLineNumber() < 0) {
      return frame.isNativeMethod() ? NATIVE : "(Unknown Source)";
    }
    return "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")";
  }

  private static String shorten(String name) {
    return FreeText.truncate(name, LONGEST_NAME);
  }
}
