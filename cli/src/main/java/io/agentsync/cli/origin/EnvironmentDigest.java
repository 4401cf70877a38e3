package io.agentsync.cli.origin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.live.UserEnvironment;
import io.agentsync.internal.origin.Sha256;
import io.agentsync.model.text.Secrets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells two calls of one run apart without storing a name or a value. Its text has a digest for
 * each {@link Part}, followed by a short one of each variable, by which a later call names what
 * differs.
 */
final class EnvironmentDigest {

  /**
   * What shells, make, GNU parallel and agent-sync set for each call. Some shells also drop the
   * names that they cannot use.
   */
  private static final Pattern IGNORED =
      Pattern.compile(
          "_|SHLVL|PWD|OLDPWD|LINES|COLUMNS|RANDOM|SECONDS|LINENO|A__z|_AST_FEATURES"
              + "|MAKEFLAGS|MAKELEVEL|MFLAGS|PARALLEL_(?:PID|SEQ|JOBSLOT|TMP)|(?:AGENT_SYNC|SYNC_DIAG)_.*|.*\\W.*",
          Pattern.DOTALL);

  /** What can differ, in the order of the text. */
  enum Part {
    DIRECTORY,
    SETTINGS,
    SECRETS
  }

  private static final int BYTES_OF_ALL = 8;
  private static final int BYTES_OF_EACH = 2;
  private static final int MOST_NAMED = 500;

  private final SortedMap<String, String> byName = new TreeMap<>();
  private final String text;

  EnvironmentDigest(Invocation call, String secret) {
    Map<String, String> environment = new HashMap<>(call.console().environment());
    call.cacheDirectory().ifPresent(cache -> removeNodeWrapper(environment, cache));
    UserEnvironment.restore(environment);
    environment.keySet().removeIf(IGNORED.asMatchPredicate());
    MessageDigest settings = Sha256.create();
    MessageDigest secrets = Sha256.create();
    MessageDigest each = Sha256.create();
    new TreeMap<>(environment)
        .forEach((name, value) -> {
          byte[] digest = each.digest(String.join("=", secret, name, value).getBytes(UTF_8));
          (Secrets.isSecret(name, value) ? secrets : settings).update(digest);
          byName.put(name, HexFormat.of().formatHex(digest, 0, BYTES_OF_EACH));
        });
    each.update((secret + ResumeRun.ownDirectory(call)).getBytes(UTF_8));
    List<String> words = new ArrayList<>();
    for (MessageDigest part : List.of(each, settings, secrets)) {
      words.add(HexFormat.of().formatHex(part.digest(), 0, BYTES_OF_ALL));
    }
    words.addAll(byName.size() > MOST_NAMED ? List.of() : byName.values());
    this.text = String.join(" ", words);
  }

  /** A stage inside another one's command finds files from the tool's cache in these variables. */
  private static void removeNodeWrapper(Map<String, String> environment, Path cache) {
    String inCache = Pattern.quote(cache + "/");
    environment.computeIfPresent("PATH", (name, it) -> it.replaceAll(inCache + "[^:]*:", ""));
    environment.compute(
        "NODE_OPTIONS",
        (name, it) -> it == null ? "" : it.replaceAll(" ?--require=\"" + inCache + "[^\"]*\"", ""));
  }

  String text() {
    return text;
  }

  /** Returns the first part in which another call has differed. */
  Optional<Part> differenceFrom(String other) {
    List<String> own = List.of(text.split(" ", -1));
    List<String> words = List.of(other.split(" ", -1));
    List<Part> parts = List.of(Part.values());
    return IntStream.range(0, parts.size())
        .filter(at -> at >= words.size() || !words.get(at).equals(own.get(at)))
        .mapToObj(parts::get)
        .findFirst();
  }

  /** Returns the variables that are known to have had other values, or none, in another call. */
  List<String> variablesOtherThan(String other) {
    Set<String> known = Set.copyOf(List.of(other.split(" ", -1)));
    return known.size() <= Part.values().length
        ? List.of()
        : byName.keySet().stream().filter(it -> !known.contains(byName.get(it))).toList();
  }
}
