package io.agentsync.zookeeper;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The ZooKeeper client's TLS and SASL settings, from system properties and a configuration file.
 * Digest credentials can come only from the file, and are never displayed.
 */
final class ClientSettings {

  /** The environment variable that names the file. */
  static final String VARIABLE = "AGENT_SYNC_ZOOKEEPER_CONFIG";

  /** The property in that file with the name and password, as {@code NAME:PASSWORD}. */
  private static final String DIGEST = "agentsync.digest";

  private static final String OUR_PREFIX = "agentsync.";

  /** Large enough for the response to {@link Znodes#MAX_READS} reads of maximum-size records. */
  private static final int MAX_ANSWER_BYTES = 48 * 1024 * 1024;

  private final ZKClientConfig config;
  private final Optional<byte[]> digest;
  private final Optional<Path> file;

  private ClientSettings(ZKClientConfig config, Optional<byte[]> digest, Optional<Path> file) {
    this.config = config;
    this.digest = digest;
    this.file = file;
  }

  /**
   * Loads the file named by the location or, failing that, by {@link #VARIABLE}. The file is
   * optional.
   */
  static ClientSettings load(EnsembleLocation location, Map<String, String> environment) {
    Optional<Path> file =
        location
            .config()
            .or(() ->
                Optional.ofNullable(environment.get(VARIABLE))
                    .filter(name -> !name.isBlank())
                    .map(ClientSettings::path));
    Properties properties = file.map(ClientSettings::read).orElseGet(Properties::new);
    Optional<byte[]> digest =
        Optional.ofNullable(properties.getProperty(DIGEST))
            .map(text -> text.strip().getBytes(StandardCharsets.UTF_8));
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, Integer.toString(MAX_ANSWER_BYTES));
    for (String name : properties.stringPropertyNames()) {
      if (!name.startsWith(OUR_PREFIX)) {
        config.setProperty(name, properties.getProperty(name).strip());
      } else if (!name.equals(DIGEST) || properties.getProperty(name).isBlank()) {
        throw new StoreException(
            file.orElseThrow().toString(),
            "the property \"%s\" is unknown or has no value. Give the credentials as %s=NAME:PASSWORD"
                .formatted(name, DIGEST),
            null);
      }
    }
    if (config.getBoolean(ZKClientConfig.SECURE_CLIENT)
        && config.getProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET) == null) {
      // TLS requires Netty.
      config.setProperty(
          ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
          "org.apache.zookeeper.ClientCnxnSocketNetty");
    }
    return new ClientSettings(config, digest, file);
  }

  ZKClientConfig config() {
    return config;
  }

  boolean usesTls() {
    return config.getBoolean(ZKClientConfig.SECURE_CLIENT);
  }

  boolean wantsHostNameCheck() {
    return config.getBoolean("zookeeper.ssl.hostnameVerification", true);
  }

  boolean hasDigest() {
    return digest.isPresent();
  }

  /** Returns the part of the digest before the password. */
  Optional<String> digestName() {
    return digest.map(it -> new String(it, StandardCharsets.UTF_8).split(":", 2)[0]);
  }

  /** Returns the configuration file's path for use in messages, or says how to specify one. */
  String source() {
    return file.map(Path::toString).orElse("the file named by " + VARIABLE + " or config=");
  }

  /** Returns the source of the client's login credentials, for use in messages. */
  String loginSource() {
    return hasDigest()
        ? source()
        : "section \"%s\" of the JAAS file, or set zookeeper.sasl.client=false if the ensemble does not use authentication"
            .formatted(
                config.getProperty(
                    ZKClientConfig.LOGIN_CONTEXT_NAME_KEY,
                    ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT));
  }

  /** Returns a client that the caller has to start. */
  CuratorFramework newClient(EnsembleLocation location) {
    CuratorFrameworkFactory.Builder builder =
        CuratorFrameworkFactory.builder()
            .connectString(location.connectString())
            // The addresses that servers use among themselves may be unknown here.
            .ensembleTracker(false)
            .sessionTimeoutMs(Math.toIntExact(location.sessionTimeout().toMillis()))
            .connectionTimeoutMs(Math.toIntExact(location.connectTimeout().toMillis()))
            .retryPolicy(new RetryOneTime(1))
            .zkClientConfig(config)
            .dontUseContainerParents();
    digest.ifPresent(secret -> builder.authorization("digest", secret));
    return builder.build();
  }

  private static Path path(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException e) {
      throw new InvalidRequestException(
          "%s is not a valid file path: %s. Correct or unset the variable."
              .formatted(VARIABLE, e.getReason()));
    }
  }

  private static Properties read(Path file) {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
      return properties;
    } catch (NoSuchFileException e) {
      throw new StoreException(
          file.toString(),
          "the ZooKeeper client configuration file does not exist. Create it, or correct the path in "
              + VARIABLE
              + " or config=",
          e);
    } catch (IOException | IllegalArgumentException e) {
      throw new StoreException(
          file.toString(),
          "cannot read the ZooKeeper client configuration (%s). Check that it is a readable properties file in UTF-8"
              .formatted(e.getMessage()),
          e);
    }
  }
}
