package io.agentsync.cli.help;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.IVersionProvider;

/** The version of the tool. {@code --version} also shows Java's version, and the commit. */
public final class ToolVersion implements IVersionProvider {

  private static final Pattern COMMIT = Pattern.compile("([0-9a-f]{12})[0-9a-f]*(-dirty)?");

  public static String number() {
    return Optional.ofNullable(ToolVersion.class.getPackage().getImplementationVersion())
        .orElse("(not packaged)");
  }

  @Override
  public String[] getVersion() throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of("sync-diag " + number(), "Java " + System.getProperty("java.version")));
    try (InputStream in = ToolVersion.class.getResourceAsStream("commit.txt")) {
      String recorded = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
      commitLine(recorded).ifPresent(lines::add);
    }
    return lines.toArray(String[]::new);
  }

  /** Words what the build or {@code git archive} has recorded, if either has known the commit. */
  static Optional<String> commitLine(String recorded) {
    Matcher commit = COMMIT.matcher(recorded.strip());
    return commit.matches()
        ? Optional.of(
            "Commit "
                + commit.group(1)
                + (commit.group(2) == null ? "" : ", with uncommitted changes"))
        : Optional.empty();
  }
}
