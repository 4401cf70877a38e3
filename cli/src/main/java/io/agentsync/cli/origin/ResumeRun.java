package io.agentsync.cli.origin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.origin.PathIds;
import io.agentsync.model.text.Programs;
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
  private static final String EXEMPT = "exempt";
  private static final String LINE = "line";

  /** Passes the facts on to the command of {@code resume}, after {@link Programs#export}. */
  public static void export(
      Invocation call, OnChange changed, CallLine line, Map<String, String> environment) {
    Programs.exportFact(environment, BEGAN, String.valueOf(System.currentTimeMillis()));
    Programs.exportFact(environment, SECRET, UUID.randomUUID().toString());
    if (call.usesOwnDefaultStore()) {
      export(environment, DIRECTORY, List.of(ownDirectory(call)));
    }
    changed.mode().ifPresent(it -> Programs.exportFact(environment, CHANGED, it.toString()));
    export(environment, EXEMPT, changed.exempt().stream().map(Path::toString).toList());
    export(environment, LINE, line.ifShowable().words());
  }

  private static void export(Map<String, String> environment, String name, List<String> texts) {
    if (!texts.isEmpty()) {
      byte[] bytes = String.join("\0", texts).getBytes(UTF_8);
      Programs.exportFact(environment, name, HexFormat.of().formatHex(bytes));
    }
  }

  /** Returns the run that this process belongs to, if any. */
  static Optional<ResumeRun> of(Invocation call) {
    String variable = call.variable(Programs.VARIABLE).orElse("");
    List<Instant> starts = Programs.enclosing(variable, call.scope().id());
    if (starts.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> facts = Programs.facts(variable, call.scope().job()).getFirst();
    return Optional.of(
        new ResumeRun(
            starts.getFirst().toEpochMilli(),
            fact(facts, BEGAN, "\\d{1,18}")
                .map(it -> Instant.ofEpochMilli(Long.parseLong(it)))
                .orElse(starts.getFirst()),
            facts.getOrDefault(SECRET, ""),
            texts(facts, DIRECTORY).stream().findFirst()));
  }

  /** Returns the {@code --changed} of all enclosing calls of {@code resume}, for any job. */
  static OnChange passedOn(Invocation call) {
    OnChange all = new OnChange(Optional.empty(), List.of());
    for (Map<String, String> facts : enclosing(call)) {
      List<Path> exempt =
          texts(facts, EXEMPT).stream().flatMap(it -> Mentions.resolve(call, it).stream()).toList();
      all = new OnChange(OnChange.Mode.named(facts.getOrDefault(CHANGED, "")), exempt).within(all);
    }
    return all;
  }

  /** Returns the line of the enclosing call whose mode counts, or else of the outermost one. */
  static Optional<CallLine> line(Invocation call) {
    return enclosing(call).stream()
        .reduce((outer, inner) -> inner.containsKey(CHANGED) ? inner : outer)
        .map(it -> new CallLine(texts(it, LINE)));
  }

  private static List<Map<String, String>> enclosing(Invocation call) {
    return Programs.facts(call.variable(Programs.VARIABLE).orElse(""), Optional.empty());
  }

  /** Returns the working directory of this process, without links. */
  static String ownDirectory(Invocation call) {
    return PathIds.real(call.directory()).toString();
  }

  private static List<String> texts(Map<String, String> facts, String name) {
    return fact(facts, name, "\\p{XDigit}++")
        .filter(it -> it.length() % 2 == 0)
        .map(it -> List.of(new String(HexFormat.of().parseHex(it), UTF_8).split("\0", -1)))
        .orElse(List.of());
  }

  private static Optional<String> fact(Map<String, String> facts, String name, String form) {
    return Optional.ofNullable(facts.get(name)).filter(it -> it.matches(form));
  }
}
