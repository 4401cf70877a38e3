package io.agentsync.cli.command;

import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.text.Throwables;
import java.io.FileNotFoundException;
import java.nio.file.FileSystemException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLHandshakeException;

/** Distinguishes a server that is unreachable from a client that cannot use its own settings. */
final class ServerOutage {

  private ServerOutage() {}

  static boolean explains(RuntimeException failure) {
    return failure instanceof StoreUnreachableException
        && Throwables.chain(failure).stream().noneMatch(ServerOutage::isAboutOwnSettings);
  }

  /** The client's settings for TLS do not fit, or name a file or class that cannot be used. */
  private static boolean isAboutOwnSettings(Throwable cause) {
    return cause instanceof GeneralSecurityException
        || cause instanceof SSLHandshakeException
        || cause instanceof FileNotFoundException
        || cause instanceof FileSystemException
        || cause instanceof ReflectiveOperationException;
  }
}
