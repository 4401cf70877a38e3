package io.agentsync.internal.directory;

import io.agentsync.internal.engine.NotificationText;
import io.agentsync.internal.machine.WakeUps;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Passwords;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives notifications over Unix domain sockets. Each session listens on its own socket
 * in the store's {@code bells} directory, and {@link PeerSockets} connects to the sockets of other
 * sessions. A notification goes only to the sessions that are waiting, so unrelated processes stay
 * asleep. If the socket cannot be opened, the store uses a {@link FileWatchNotifier} or a {@link
 * PollingNotifier} instead.
 */
final class SocketNotifier implements Notifier {

  static final String SOCKET = ".sock";

  /** The longest path that the system accepts for a socket. */
  static final int MAX_PATH_BYTES = WakeUps.ofPlatform().maxSocketPathBytes();

  private static final Logger LOG = LoggerFactory.getLogger(SocketNotifier.class);
  private static final int BACKLOG = 128;
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final Path socket;
  private final Selector selector;
  private final ServerSocketChannel server;
  private final SelectionKey accepting;
  private final PeerSockets peers;
  private final OnceLogger failure;
  private final ByteBuffer buffer = ByteBuffer.allocate(4096);
  private long acceptsAgainAt;
  private volatile @Nullable Thread pausing;

  private SocketNotifier(Path directory, Path socket, ServerSocketChannel server, Selector selector)
      throws IOException {
    this.socket = socket;
    this.peers = new PeerSockets(directory);
    this.failure =
        new OnceLogger(
            LOG,
            "The socket "
                + socket
                + " cannot receive notifications. Changes may take up to a second to be noticed.",
            "The socket " + socket + " is receiving notifications again.");
    this.selector = selector;
    this.server = server;
    this.accepting = server.register(selector, SelectionKey.OP_ACCEPT);
  }

  /**
   * Opens the notifier of a session: its socket, and a {@link PollingNotifier} around it on
   * platforms where watching files is slow.
   *
   * @return empty if the session has to watch files
   */
  static Optional<Notifier> open(
      Path directory, String session, Optional<Supplier<Collection<JournalName>>> awaited) {
    Optional<Notifier> socket = listen(directory, session);
    if (WakeUps.ofPlatform().watchesFiles()) {
      return socket;
    }
    DirectoryLayout layout = new DirectoryLayout(Objects.requireNonNull(directory.getParent()));
    return Optional.of(new PollingNotifier(layout, socket, awaited));
  }

  /** Opens the socket of a session; empty if the system has no such sockets or the path is long. */
  static Optional<Notifier> listen(Path directory, String session) {
    Path socket = socket(directory, session);
    if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      LOG.info(
          "The path {} is too long for a socket. This process will watch files for changes instead.",
          Passwords.mask(socket.toString()));
      return Optional.empty();
    }
    try {
      return Optional.of(bind(directory, socket));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.info(
          "The socket {} could not be opened. This process will watch files for changes instead.",
          Passwords.mask(socket.toString()),
          e);
      return Optional.empty();
    }
  }

  /**
   * Opens the channel before the selector: on a Windows without these sockets, a selector opens a
   * TCP port.
   */
  private static SocketNotifier bind(Path directory, Path socket) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    Selector selector = null;
    try {
      selector = Selector.open();
      server.bind(UnixDomainSocketAddress.of(socket), BACKLOG);
      FileOwnership.inherit(socket);
      server.configureBlocking(false);
      return new SocketNotifier(directory, socket, server, selector);
    } catch (IOException | UnsupportedOperationException e) {
      server.close();
      if (selector != null) {
        selector.close();
      }
      throw e;
    }
  }

  static Path socket(Path directory, String session) {
    return StateFiles.requireDirectory(directory).resolve(session + SOCKET);
  }

  @Override
  public void notifySessions(Set<String> sessions, JournalName journal) {
    peers.send(sessions, journal);
  }

  @Override
  public void watch(Space space) {
    // Processes that change a journal notify this session.
  }

  @Override
  public Set<JournalName> await(Duration maxWait) {
    Set<JournalName> changed = new HashSet<>();
    try (InterruptGuard guard = new InterruptGuard()) {
      await(maxWait, changed);
    }
    return changed;
  }

  @Override
  public void wake() {
    selector.wakeup();
    LockSupport.unpark(pausing);
  }

  @Override
  public void close() {
    peers.close();
    try {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
      selector.close();
    } catch (IOException e) {
      throw FileErrors.of(socket, "cannot be closed", e);
    } finally {
      StateFiles.requireDirectory(Objects.requireNonNull(socket.getParent()));
      StateFiles.delete(socket);
    }
  }

  private void await(Duration maxWait, Set<JournalName> changed) {
    try {
      selector.select(Math.max(1, untilAccepting(maxWait).toMillis()));
      for (SelectionKey key : selector.selectedKeys()) {
        if (key.isAcceptable()) {
          accept(changed);
        } else if (key.channel() instanceof SocketChannel peer
            && key.attachment() instanceof NotificationText text) {
          receive(peer, text, changed);
        }
      }
      selector.selectedKeys().clear();
    } catch (IOException e) {
      failure.begins(e);
      pause(maxWait);
    }
  }

  /** Returns the shorter of a time and the rest of the pause after a failed accept. */
  private Duration untilAccepting(Duration maxWait) {
    if (accepting.interestOps() != 0) {
      return maxWait;
    }
    Duration left = Duration.ofNanos(acceptsAgainAt - System.nanoTime());
    if (left.isNegative() || left.isZero()) {
      accepting.interestOps(SelectionKey.OP_ACCEPT);
      return maxWait;
    }
    return left.compareTo(maxWait) < 0 ? left : maxWait;
  }

  private void pause(Duration maxWait) {
    pausing = Thread.currentThread();
    LockSupport.parkNanos(this, Math.min(maxWait.toNanos(), RETRY_AFTER.toNanos()));
    pausing = null;
  }

  private void accept(Set<JournalName> changed) {
    try {
      for (SocketChannel peer = server.accept(); peer != null; peer = server.accept()) {
        NotificationText text = new NotificationText();
        peer.configureBlocking(false);
        peer.register(selector, SelectionKey.OP_READ, text);
        receive(peer, text, changed);
      }
      failure.ends();
    } catch (IOException e) {
      // Running out of file descriptors tends to persist, and would make this thread spin.
      accepting.interestOps(0);
      acceptsAgainAt = System.nanoTime() + RETRY_AFTER.toNanos();
      failure.begins(e);
    }
  }

  private void receive(SocketChannel peer, NotificationText text, Set<JournalName> changed) {
    try {
      int length = peer.read(buffer.clear());
      if (length < 0) {
        peer.close();
        return;
      }
      text.read(buffer.flip(), changed);
    } catch (IOException e) {
      LOG.debug("A connection to {} was lost.", socket, e);
      PeerSockets.close(peer);
    }
  }

  /**
   * Connections to the sockets of other sessions, for sending notifications.
   *
   * <p>No call blocks for more than a few milliseconds, so a suspended process cannot hold up
   * others. A notification that cannot be sent is dropped: the recipient also polls once a second.
   */
  static final class PeerSockets {

    private static final int MAX_CONNECTIONS = 256;
    private static final long CONNECT_MILLIS = 10;

    private final Path directory;
    private final Map<String, SocketChannel> connections = new HashMap<>();
    private final ReentrantLock guard = new ReentrantLock();
    private boolean closed;

    PeerSockets(Path directory) {
      this.directory = directory;
    }

    /** Sends the name of a changed journal to sessions. */
    void send(Set<String> sessions, JournalName journal) {
      ByteBuffer text = NotificationText.of(journal);
      guard.lock();
      try {
        for (String session : sessions) {
          if (!closed) {
            send(session, text.rewind());
          }
        }
      } finally {
        guard.unlock();
      }
    }

    void close() {
      guard.lock();
      try {
        closed = true;
        connections.values().forEach(PeerSockets::close);
        connections.clear();
      } finally {
        guard.unlock();
      }
    }

    /** Closes a connection that is no longer needed, whether that succeeds or not. */
    static void close(@Nullable SocketChannel channel) {
      try {
        if (channel != null) {
          channel.close();
        }
      } catch (IOException e) {
        LOG.debug("A connection could not be closed.", e);
      }
    }

    private void send(String session, ByteBuffer text) {
      SocketChannel connection = null;
      try {
        connection = connection(session);
        if (connection != null && (connection.write(text) == 0 || text.hasRemaining())) {
          LOG.debug("Session {} is not reading its notifications.", session);
          connections.remove(session);
          connection.close();
        }
      } catch (IOException | StoreException e) {
        LOG.debug("Session {} cannot be notified.", session, e);
        connections.remove(session);
        close(connection);
      }
    }

    private @Nullable SocketChannel connection(String session) throws IOException {
      SocketChannel known = connections.get(session);
      if (known != null) {
        return known;
      }
      if (!SessionFiles.isId(session)) {
        return null;
      }
      if (connections.size() >= MAX_CONNECTIONS) {
        closeOne();
      }
      Path socket = SocketNotifier.socket(directory, session);
      SocketChannel connection = SocketChannel.open(StandardProtocolFamily.UNIX);
      try {
        connection.configureBlocking(false);
        if (connection.connect(UnixDomainSocketAddress.of(socket)) || finishConnect(connection)) {
          connections.put(session, connection);
          return connection;
        }
      } catch (IOException e) {
        close(connection);
        throw e;
      }
      close(connection);
      return null;
    }

    /** On Windows, even a local connection may still be pending when {@code connect} returns. */
    static boolean finishConnect(SocketChannel connection) throws IOException {
      try (Selector selector = Selector.open()) {
        connection.register(selector, SelectionKey.OP_CONNECT);
        selector.select(CONNECT_MILLIS);
        return connection.finishConnect();
      }
    }

    private void closeOne() {
      Iterator<SocketChannel> any = connections.values().iterator();
      close(any.next());
      any.remove();
    }
  }
}
