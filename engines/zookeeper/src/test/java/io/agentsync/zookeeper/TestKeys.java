package io.agentsync.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Keys for the address 127.0.0.1, and for no other name. */
final class TestKeys {

  static final String PASSWORD = "keys-to-the-kingdom";

  private TestKeys() {}

  /** Creates a key store with a self-signed key, and adds its certificate to a trust store. */
  static void create(String key, String name, String trust) throws Exception {
    String certificate = key + ".cer";
    String addresses = "san=ip:127.0.0.1";
    keytool(key, "-genkeypair", "-keyalg", "EC", "-dname", name, "-ext", addresses, "-ext", "bc:c");
    keytool(key, "-exportcert", "-file", certificate);
    keytool(trust, "-importcert", "-noprompt", "-alias", name, "-file", certificate);
  }

  /** Creates a key store with a certificate that has expired, signed by another store's key. */
  static void createExpired(String key, String issuer) throws Exception {
    Files.copy(Path.of(issuer), Path.of(key));
    keytool(
        key,
        "-genkeypair -keyalg EC -alias old -signer mykey -dname CN=old -startdate -3d -validity 1"
            .split(" ", -1));
    keytool(key, "-delete", "-alias", "mykey");
  }

  private static void keytool(String store, String... args) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.add("-J-XX:TieredStopAtLevel=1");
    command.addAll(List.of(args));
    command.addAll(List.of("-keystore", store, "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }
}
