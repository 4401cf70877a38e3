package io.agentsync.cli.command;

import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** The version of the tool. {@code --version} also shows the version of Java. */
final class ToolVersion implements IVersionProvider {

  static String number() {
    return Optional.ofNullable(ToolVersion.class.getPackage().getImplementationVersion())
        .orElse("(not packaged)");
  }

  @Override
  public String[] getVersion() {
    return new String[] {"sync-diag " + number(), "Java " + System.getProperty("java.version")};
  }
}
