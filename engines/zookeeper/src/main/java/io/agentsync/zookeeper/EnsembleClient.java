package io.agentsync.zookeeper;

import io.agentsync.internal.thread.Threads;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** Sends a store's requests to its ensemble and waits for the responses. */
final class EnsembleClient implements AutoCloseable {

  private static final Duration TO_CLOSE = Duration.ofMillis(500);
  private static final Duration BEFORE_PROBE = Duration.ofSeconds(2);
  private static final Duration TO_PROBE = Duration.ofSeconds(1);

  private final EnsembleLocation location;
  private final ClientSettings settings;
  private final EnsembleConnection connection;
  private final AnswerTimeout timeout;
  private final LeaderTime readings;
  private final HeldLocks locks;
  private final KnownAcl knownAcl;
  private final AccessAdvice advice;
  private final TlsInquiry tls;

  EnsembleClient(EnsembleLocation location, ClientSettings settings) {
    this.location = location;
    this.settings = settings;
    this.connection = new EnsembleConnection(location, settings);
    this.timeout = new AnswerTimeout(location.connectTimeout());
    this.readings = new LeaderTime(connection::stateChanges);
    this.locks = new HeldLocks();
    this.knownAcl = new KnownAcl(new ZnodePaths(location.root()));
    this.advice = new AccessAdvice(location.root(), settings, connection);
    this.tls = new TlsInquiry(location, settings);
    connection.addListener(timeout::answered);
  }

  private EnsembleClient(EnsembleClient other, AnswerTimeout timeout) {
    this.location = other.location;
    this.settings = other.settings;
    this.connection = other.connection;
    this.timeout = timeout;
    this.readings = other.readings;
    this.locks = other.locks;
    this.knownAcl = other.knownAcl;
    this.advice = other.advice;
    this.tls = other.tls;
  }

  /**
   * The connection was lost before the response arrived, so the request may or may not have been
   * applied.
   */
  static final class UnansweredException extends Exception {
    private static final long serialVersionUID = 1L;

    UnansweredException(@Nullable Throwable cause) {
      super("The connection was lost before the server responded.", cause);
    }
  }

  /** Returns a client on the same connection with a limit of one second for each request. */
  EnsembleClient withShortTimeout() {
    return new EnsembleClient(this, timeout.shortened());
  }

  /**
   * Returns a client on the same connection whose timeout runs from the start of an outage. It is
   * for background work and for tidying up after a failure, which must not prolong a failed call.
   */
  EnsembleClient withSharedTimeout() {
    return new EnsembleClient(this, timeout.shared());
  }

  LeaderTime readings() {
    return readings;
  }

  HeldLocks locks() {
    return locks;
  }

  /** Returns a request that sends several others without waiting for the responses in between. */
  <T> ZnodeRequest<List<T>> pipeline(List<ZnodeRequest<T>> requests) {
    return client -> {
      List<CompletableFuture<T>> answers =
          requests.stream().map(each -> each.send(client).thenApply(this::answered)).toList();
      return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
          .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    };
  }

  /** Marks a request that may move large znodes. While it is under way, all get more time. */
  <T> ZnodeRequest<T> transfer(ZnodeRequest<T> request) {
    return client -> inTransfer(request.send(client));
  }

  /**
   * Sends a read just behind another request. The read counts as a {@link #transfer} only once the
   * server has responded to the first request, so a silent server is still detected quickly.
   */
  <T> ZnodeRequest<T> readAfter(ZnodeRequest<?> first, ZnodeRequest<T> read) {
    return client -> {
      CompletableFuture<?> before = first.send(client);
      CompletableFuture<T> answer = read.send(client);
      return before.thenApply(this::answered).thenCompose(done -> inTransfer(answer));
    };
  }

  private <T> CompletableFuture<T> inTransfer(CompletableFuture<T> answer) {
    timeout.transferBegan();
    return answer.thenApply(this::answered).whenComplete((done, e) -> timeout.transferEnded());
  }

  /** Adds a listener that runs on every connection and reconnection. */
  void addConnectionListener(Runnable listener) {
    connection.addListener(listener);
  }

  void removeConnectionListener(Runnable listener) {
    connection.removeListener(listener);
  }

  /** Returns the address of a znode, for messages. */
  String addressOf(String path) {
    return location.connectString() + path;
  }

  /**
   * Returns the ACL for new znodes in the store. It sends no request once this process has read
   * from the store.
   *
   * @throws StoreException if there is no store, or this login cannot copy its ACL
   */
  List<ACL> acl() {
    String root = location.root();
    return knownAcl
        .latest()
        .or(this::readAcl)
        .orElseThrow(() ->
            new StoreException(addressOf(root), "the store has been deleted. Open it again", null))
        .forNewZnodes(settings.digestName())
        .orElseThrow(() -> failure(root, KeeperException.create(Code.NOAUTH, root)));
  }

  /** Returns the ACL for a new znode. Those above the root are open, as other stores share them. */
  List<ACL> acl(String path) {
    return location.contains(path) ? acl() : ZooDefs.Ids.OPEN_ACL_UNSAFE;
  }

  /** Reads who has access to the store; empty if there is no store. */
  Optional<StoreAcl> readAcl() {
    try {
      return call(readAfter(ZnodeRequest.sync(), knownAcl.read()));
    } catch (KeeperException e) {
      throw failure(location.root(), e);
    }
  }

  AccessAdvice advice() {
    return advice;
  }

  /** Returns the ID of the current ZooKeeper session. It changes after a session expires. */
  long sessionId() {
    return connected(System.nanoTime()).getSessionId();
  }

  /** Returns the session timeout that the ensemble has granted. */
  Duration sessionTimeout() {
    return Duration.ofMillis(connected(System.nanoTime()).getSessionTimeout());
  }

  /** Returns how long the present connection has lasted. */
  Duration connectedFor() {
    return connection.sinceStateChange();
  }

  /** Returns whether the ensemble has refused the credentials of this client. */
  boolean refused() {
    return connection.refused();
  }

  /**
   * Sends a read behind a {@code sync}. On the leader, it can still miss the newest writes of other
   * clients, unless it follows {@link #catchUp} or another write.
   */
  <T> T readLatest(ZnodeRequest<T> read) throws KeeperException {
    return call(readAfter(ZnodeRequest.sync(), knownAcl.aheadOf(read)));
  }

  /**
   * Waits until this client's server has applied all that the ensemble has committed so far. A
   * transaction that only checks a znode changes nothing and needs no permission to write, but a
   * quorum orders it like any other write.
   */
  void catchUp() {
    try {
      call(ZnodeRequest.transaction(List.of(Op.check(location.root(), -1))));
    } catch (KeeperException e) {
      // A failed check is ordered too. A read-only server has no quorum to catch up with.
      if (!Set.of(Code.NONODE, Code.NOAUTH, Code.NOTREADONLY).contains(e.code())) {
        throw failure(location.root(), e);
      }
    }
  }

  /**
   * Sends a request, and retries it after each lost connection. Use it only for reads and
   * idempotent changes.
   *
   * @throws KeeperException if the ensemble refuses the request
   * @throws StoreUnreachableException if no answer comes in time
   */
  <T> T call(ZnodeRequest<T> request) throws KeeperException {
    long start = System.nanoTime();
    while (true) {
      try {
        return callOnce(request, start);
      } catch (UnansweredException e) {
        if (timeout.isOver(start)) {
          throw unreachable(start, e);
        }
      }
    }
  }

  /**
   * Sends a request once.
   *
   * @param start when the caller began, by {@link System#nanoTime}
   * @throws UnansweredException if the request may or may not have been done
   */
  <T> T callOnce(ZnodeRequest<T> request, long start) throws KeeperException, UnansweredException {
    ZooKeeper client = connected(start);
    knownAcl.refreshIfOld(client);
    try {
      // A response ends the outage even if it comes too late for its caller.
      CompletableFuture<T> answer = request.send(client).thenApply(this::answered);
      long nanos = timeout.nanosLeft(start);
      while (nanos > 0 && !Threads.await(nanos, answer)) {
        nanos = timeout.nanosLeftForAnswer(start);
      }
      return outcome(answer);
    } catch (KeeperException e) {
      connection.dropIfDisconnected(client);
      if (isAboutConnection(e)) {
        timeout.unanswered(start);
        throw new UnansweredException(e);
      }
      timeout.answered();
      throw e;
    } catch (TimeoutException e) {
      timeout.unanswered(start);
      throw new UnansweredException(e);
    }
  }

  /**
   * Sends a request without waiting for the answer.
   *
   * @param callback receives the response or the failure, which is immediate if there is no
   *     connection
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback gets the failure.
  <T> void callAsync(ZnodeRequest<T> request, BiConsumer<T, Throwable> callback) {
    ZooKeeper client = connection.client();
    if (client == null) {
      callback.accept(null, new UnansweredException(null));
    } else {
      request.send(client).whenComplete(callback);
    }
  }

  /** Waits for an answer or event. An interrupt does not end the wait, and stays set. */
  static <T> T await(CompletableFuture<T> answer, LongSupplier nanosLeft)
      throws KeeperException, TimeoutException {
    Threads.await(nanosLeft.getAsLong(), answer);
    return outcome(answer);
  }

  private static <T> T outcome(CompletableFuture<T> answer)
      throws KeeperException, TimeoutException {
    if (!answer.isDone()) {
      throw new TimeoutException();
    }
    try {
      return answer.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof KeeperException refusal) {
        throw refusal;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Returns the error for a request about one znode that the ensemble has refused. */
  StoreException failure(String path, KeeperException cause) {
    if (cause instanceof HeldLocks.LostException) {
      return new StoreUnreachableException(
          location.toString(),
          "the ZooKeeper session expired, which released a lock that this operation needs. Try again",
          null);
    }
    return new StoreException(addressOf(path), reason(path, cause), cause);
  }

  @Override
  public void close() {
    if (timeout.isInOutage()) {
      // ZooKeeper's client waits for a server that hangs until the connection times out.
      Executor newThread = work -> Threads.daemon("agent-sync-disconnect", work).start();
      Threads.await(TO_CLOSE.toNanos(), CompletableFuture.runAsync(connection::close, newThread));
    } else {
      connection.close();
    }
  }

  private <T> T answered(T answer) {
    timeout.answered();
    return answer;
  }

  private ZooKeeper connected(long start) {
    if (settings.usesTls()
        && timeout.nanosLeft(start) > BEFORE_PROBE.toNanos()
        && connection.awaitClient(BEFORE_PROBE::toNanos) == null
        && !refused()
        && !connection.closed()) {
      // The first probe of a busy JVM needs more time than a failed call can spare.
      tls.begin();
    }
    ZooKeeper client = connection.awaitClient(() -> timeout.nanosLeft(start));
    if (client == null) {
      if (refused()) {
        // The servers are responding, so the next login gets the full timeout.
        timeout.answered();
      } else {
        timeout.unanswered(start);
      }
      throw connection.closed()
          ? new StoreException(
              location.toString(), "the store has been closed. Open it again", null)
          : unreachable(start, null);
    }
    return client;
  }

  private StoreException unreachable(long start, @Nullable Throwable cause) {
    String hosts = String.join(", ", location.hosts());
    if (refused()) {
      return new StoreException(
          location.toString(),
          "the ensemble rejected the credentials (tried %s). Check %s"
              .formatted(hosts, settings.loginSource()),
          null);
    }
    Exception failure = connection.failureToStart();
    if (failure != null) {
      return new StoreUnreachableException(
          location.toString(),
          "the ZooKeeper client cannot start (%s). Check its settings in %s"
              .formatted(EnsembleCheckup.rootMessage(failure), settings.source()),
          failure);
    }
    // The other callers must not be prolonged. They retry, or follow a call that has failed.
    Duration maxWait = timeout.hasWaitedInFull(start) ? TO_PROBE : Duration.ZERO;
    TlsFailure refusal = tls.failure(maxWait).orElse(null);
    if (refusal != null) {
      return new StoreUnreachableException(
          location.toString(), refusal.sentences(), refusal.cause());
    }
    return new StoreUnreachableException(
        location.toString(),
        "no ZooKeeper server is responding (tried %s). Check that the servers are running and reachable"
            .formatted(hosts),
        cause);
  }

  /** Returns true if the connection failed, and false if the ensemble rejected the request. */
  static boolean isAboutConnection(KeeperException e) {
    return switch (e.code()) {
      case CONNECTIONLOSS, SESSIONEXPIRED, SESSIONMOVED, OPERATIONTIMEOUT, REQUESTTIMEOUT -> true;
      default -> false;
    };
  }

  private String reason(String path, KeeperException cause) {
    return switch (cause.code()) {
      case NOAUTH ->
          location.contains(path)
              ? advice.forRefusal()
              : "access was denied, so the store cannot be created below this znode. Choose another namespace, or have the znode's owner create %s with an ACL that admits this client"
                  .formatted(location.root());
      case AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH ->
          "the ensemble rejected the credentials. Check " + settings.loginSource();
      case NOTREADONLY ->
          "the server is read-only because the ensemble has lost its quorum. Start the other servers";
      case QUOTAEXCEEDED ->
          "the ZooKeeper quota for this path has been exceeded. Run sync-diag cleanup, or raise the quota";
      case UNIMPLEMENTED -> "the server does not support this request. Use ZooKeeper 3.6 or later";
      default ->
          "the ensemble returned the error %s. Check the server logs".formatted(cause.code());
    };
  }
}
