package io.agentsync.internal.codec;

import tools.jackson.databind.cfg.PackageVersion;

/** What differs when {@code scripts/check jackson} runs the tests with a newer Jackson. */
public final class JacksonVersion {

  private JacksonVersion() {}

  public static boolean refusesMissingPrimitives() {
    return PackageVersion.VERSION.getMinorVersion() < 2;
  }
}
