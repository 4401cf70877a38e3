package io.agentsync.zookeeper;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Queue;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * One request over TLS, on a blocking socket. It uses the same Netty handler as ZooKeeper's client,
 * because an {@code SSLSocket} would accept other protocols and certificates than the client does.
 */
final class TlsExchange {

  private final SslHandler handler;
  private final boolean checksHostName;
  private boolean hasIdentifiedItself;

  TlsExchange(SslContext context, String host, int port, ClientSettings settings) {
    handler = context.newHandler(UnpooledByteBufAllocator.DEFAULT, host, port);
    // The socket has the timeout.
    handler.setHandshakeTimeoutMillis(0);
    checksHostName =
        settings.wantsHostNameCheck()
            || handler.engine().getSSLParameters().getEndpointIdentificationAlgorithm() != null;
  }

  /** Returns whether the server's name is checked, which Netty 4.2 does even if it is not asked. */
  boolean checksHostName() {
    return checksHostName;
  }

  /**
   * Returns whether the client has accepted the server's certificate and replied. That reply has
   * the client's own certificate, which is all that the server can still refuse.
   */
  boolean hasIdentifiedItself() {
    return hasIdentifiedItself;
  }

  /** Sends a request, and returns what the server sends until it closes the connection. */
  byte[] ask(Socket socket, byte[] request, int maxBytes) throws IOException {
    EmbeddedChannel channel = new EmbeddedChannel(handler);
    try {
      var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(request));
      ByteArrayOutputStream answer = new ByteArrayOutputStream();
      byte[] received = new byte[8192];
      while (answer.size() < maxBytes && !handler.sslCloseFuture().isDone()) {
        // A single write, because a server that refuses the first part would reset the connection.
        byte[] reply = drain(channel.outboundMessages());
        socket.getOutputStream().write(reply);
        hasIdentifiedItself |= reply.length > 0 && knowsServer();
        int length = socket.getInputStream().read(received);
        if (length < 0) {
          break;
        }
        channel.writeInbound(Unpooled.copiedBuffer(received, 0, length));
        answer.writeBytes(drain(channel.inboundMessages()));
      }
      return answer.toByteArray();
    } catch (DecoderException e) {
      throw e.getCause() instanceof SSLException cause ? cause : new SSLException(e);
    } finally {
      // Unlike the channel's own close, this does not throw the handshake's failure again.
      var _ = channel.pipeline().close();
      channel.releaseInbound();
      channel.releaseOutbound();
    }
  }

  private boolean knowsServer() {
    SSLEngine engine = handler.engine();
    SSLSession begun = engine.getHandshakeSession();
    try {
      return (begun == null ? engine.getSession() : begun).getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  private static byte[] drain(Queue<Object> buffers) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    while (buffers.poll() instanceof ByteBuf buffer) {
      buffer.readBytes(bytes, buffer.readableBytes());
      buffer.release();
    }
    return bytes.toByteArray();
  }
}
