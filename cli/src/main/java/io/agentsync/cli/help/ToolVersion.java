package io.agentsync.cli.help;

import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** The version of the tool. {@code --version} also shows the version of Java. */
public final class ToolVersion implements IVersionProvider {

  public static String number() {
    return Optional.ofNullable(ToolVersion.class.getPackage().getImplementationVersion())
        .orElse("(not packaged)");
  }

  @Override
  public String[] getVersion() {
    return new String[] {"sync-diag " + number(), "Java " + System.getProperty("java.version")};
  }
}
