package io.agentsync.internal.naming;

import io.agentsync.model.Names;
import io.agentsync.model.text.FanOutNames;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Names the agents of a job's fan-outs. A worker's name, such as {@code solar-power-7k2m9x4qhd0c},
 * ends in a digest of the gather's ID and the input, because results are stored by name. It does
 * not depend on the input's position. This class is thread-safe.
 */
public final class WorkerNames {

  /** The lead's record lists all names, and has to fit in 256 KiB. */
  private static final int ROOM = 225_000;

  /** The quotes and the comma around a name in that record. */
  private static final int PUNCTUATION = 3;

  public static final int MOST = ROOM / (ShortIds.LENGTH + PUNCTUATION);

  private static final int LONGEST_LABEL = 24;
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");

  private final Map<Object, String> instances =
      Collections.synchronizedMap(new IdentityHashMap<>());

  public static String ofLead(String gatherId) {
    String name = FanOutNames.ofLead(gatherId);
    return Names.allowed(name) ? name : "lead-" + id(gatherId);
  }

  /** Returns a different name for each input, even for duplicates. */
  public List<String> of(String gatherId, List<?> inputs) {
    int room =
        Math.min(
            LONGEST_LABEL, ROOM / Math.max(1, inputs.size()) - PUNCTUATION - ShortIds.LENGTH - 1);
    Map<String, Integer> seen = new HashMap<>();
    List<String> names = new ArrayList<>();
    for (Object input : inputs) {
      String digest =
          InputDigest.of(input, it -> instances.computeIfAbsent(it, any -> ShortIds.random()));
      String id = id(gatherId, digest, String.valueOf(seen.merge(digest, 1, Integer::sum)));
      String label = words(text(input));
      label = truncate(label.isEmpty() ? words(gatherId) : label, room);
      names.add(label.isEmpty() || label.endsWith("-") ? label + id : label + "-" + id);
    }
    return List.copyOf(names);
  }

  /** Returns the name under which a worker repeats its work, because a success is final (G-5). */
  public static String successorOf(String worker) {
    return worker.substring(0, worker.length() - ShortIds.LENGTH) + id(worker);
  }

  /** Returns whether an input would get the same name in another JVM. */
  public static boolean isRecognizable(@Nullable Object input) {
    return InputDigest.of(input, any -> ShortIds.random())
        .equals(InputDigest.of(input, any -> ShortIds.random()));
  }

  private static String id(String... parts) {
    return ShortIds.of(HexFormat.fromHexDigitsToLong(InputDigest.hash(List.of(parts)), 0, 16));
  }

  /** Other objects may print differently in each JVM, or print a secret. */
  private static String text(@Nullable Object input) {
    if (input instanceof Enum<?> constant) {
      return constant.name();
    }
    if (input instanceof Path path) {
      return Objects.toString(path.getFileName(), "");
    }
    return input instanceof String
            || input instanceof Integer
            || input instanceof Long
            || input instanceof UUID
        ? String.valueOf(input)
        : "";
  }

  private static String words(String text) {
    String plain =
        ACCENTS
            .matcher(Normalizer.normalize(truncate(text, 4 * LONGEST_LABEL), Normalizer.Form.NFD))
            .replaceAll("");
    return WORD.matcher(plain).results().map(MatchResult::group).collect(Collectors.joining("-"));
  }

  private static String truncate(String text, int length) {
    return text.substring(0, Math.max(0, Math.min(length, text.length())));
  }
}
