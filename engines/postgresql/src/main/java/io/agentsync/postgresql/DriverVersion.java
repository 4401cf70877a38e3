package io.agentsync.postgresql;

import io.agentsync.model.InvalidRequestException;
import java.util.Comparator;
import java.util.List;
import org.postgresql.util.DriverInfo;

/**
 * A version of the JDBC driver. An application's dependency management can replace our driver with
 * an older one, which silently ignores the settings that it does not know.
 */
record DriverVersion(int major, int minor, int patch) {

  /** A setting whose values that match a pattern work only from a version on. */
  private record Requirement(String setting, String values, DriverVersion since) {}

  /** The newest version comes first, so that one upgrade is enough for all settings. */
  private static final List<Requirement> REQUIREMENTS =
      List.of(
          // Older versions accept another TLS service in place of the server (GHSA-fpmr-jv7c-hwff).
          new Requirement("sslnegotiation", "direct", new DriverVersion(42, 7, 15)),
          // A forged packet could switch the encryption off (CVE-2026-134846).
          new Requirement("gssencmode", "require", new DriverVersion(42, 7, 15)),
          // The setting came with 42.7.4, but a server could evade it by asking for a plain
          // password (CVE-2025-49146) or with certain certificates (CVE-2026-54291).
          new Requirement("channel_binding", "require", new DriverVersion(42, 7, 12)),
          new Requirement("require_auth", ".*", new DriverVersion(42, 7, 11)),
          new Requirement("gssUseDefaultCreds", "true", new DriverVersion(42, 7, 5)));

  private static final Comparator<DriverVersion> ORDER =
      Comparator.comparingInt(DriverVersion::major)
          .thenComparingInt(DriverVersion::minor)
          .thenComparingInt(DriverVersion::patch);

  /** Returns the version of the driver on the class path. */
  static DriverVersion present() {
    return new DriverVersion(
        constant("MAJOR_VERSION"), constant("MINOR_VERSION"), constant("PATCH_VERSION"));
  }

  /**
   * The compiler would replace a plain reference with the value in the driver that we build with.
   */
  private static int constant(String name) {
    try {
      return DriverInfo.class.getField(name).getInt(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("The PostgreSQL JDBC driver does not state its version.", e);
    }
  }

  /** Refuses the settings that this version would not enforce. */
  void requireSupport(LoginSettings given) {
    for (Requirement each : REQUIREMENTS) {
      String value = given.get(each.setting()).orElse("");
      if (!value.isEmpty()
          && value.matches("(?i)" + each.values())
          && ORDER.compare(this, each.since()) < 0) {
        throw new InvalidRequestException(
            "Cannot connect to the store as requested: %s is \"%s\", which needs version %s or later of the PostgreSQL JDBC driver, but this application has %s. Add a dependency on org.postgresql:postgresql with such a version, which also overrides the version that Spring Boot selects."
                .formatted(given.source(each.setting()), value, each.since(), this));
      }
    }
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
