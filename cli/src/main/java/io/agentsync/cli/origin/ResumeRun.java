package io.agentsync.cli.origin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.text.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a stage knows about the run of {@code resume} that it belongs to. If calls for its job are
 * nested, the outermost one counts.
 *
 * @param id when the run began, on the store's clock
 * @param began the same on the clock that stamps files
 * @param secret is never stored, so the digests of the run's environments reveal no value
 * @param directory where the run began, if it uses the user's default store
 */
public record ResumeRun(long id, Instant began, String secret, Optional<String> directory) {

  private static final String BEGAN = "began";
  private static final String SECRET = "salt";
  private static final String DIRECTORY = "in";
  private static final String CHANGED = "changed";

  /** Passes the facts on to the command of {@code resume}, after {@link Programs#export}. */
  public static void export(
      Invocation call, Optional<OnChange> changed, Map<String, String> environment) {
    Programs.exportFact(environment, BEGAN, String.valueOf(System.currentTimeMillis()));
    Programs.exportFact(environment, SECRET, UUID.randomUUID().toString());
    if (call.usesOwnDefaultStore()) {
      String directory = HexFormat.of().formatHex(ownDirectory(call).getBytes(UTF_8));
      Programs.exportFact(environment, DIRECTORY, directory);
    }
    changed.ifPresent(it -> Programs.exportFact(environment, CHANGED, it.toString()));
  }

  /** Returns the run that this process belongs to, if any. */
  static Optional<ResumeRun> of(Invocation call) {
    String variable = call.variable(Programs.VARIABLE).orElse("");
    List<Instant> starts = Programs.enclosing(variable, call.scope().id());
    if (starts.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> facts = Programs.facts(variable, call.scope().job()).get(0);
    return Optional.of(
        new ResumeRun(
            starts.get(0).toEpochMilli(),
            fact(facts, BEGAN, "\\d{1,18}")
                .map(it -> Instant.ofEpochMilli(Long.parseLong(it)))
                .orElse(starts.get(0)),
            facts.getOrDefault(SECRET, ""),
            fact(facts, DIRECTORY, "(?:\\p{XDigit}{2})++")
                .map(it -> new String(HexFormat.of().parseHex(it), UTF_8))));
  }

  /** Returns the {@code --changed} of the innermost {@code resume} that has one, for any job. */
  static Optional<OnChange> passedOn(Invocation call) {
    return Programs.facts(call.variable(Programs.VARIABLE).orElse(""), Optional.empty()).stream()
        .flatMap(it -> OnChange.named(it.getOrDefault(CHANGED, "")).stream())
        .reduce((outer, inner) -> inner);
  }

  /** Returns the working directory of this process, without links. */
  static String ownDirectory(Invocation call) {
    Path directory = call.directory().toAbsolutePath();
    try {
      return directory.toRealPath().toString();
    } catch (IOException deleted) {
      return directory.toString();
    }
  }

  private static Optional<String> fact(Map<String, String> facts, String name, String form) {
    return Optional.ofNullable(facts.get(name)).filter(it -> it.matches(form));
  }
}
