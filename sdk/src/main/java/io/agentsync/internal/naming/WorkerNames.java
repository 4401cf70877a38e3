package io.agentsync.internal.naming;

import io.agentsync.model.Names;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Secrets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the parts of the names of a job's fan-outs. A worker's name, such as {@code
 * solar-power-7k2m9x4qhd0c}, is a label and an ID. The label is only for people. The ID is a digest
 * of the gather's ID and the input, and does not depend on the input's position. This class is
 * thread-safe.
 */
public final class WorkerNames {

  /** The most inputs of a fan-out. Their IDs fit into the lead's record. */
  public static final int MOST = 15_000;

  private static final String STOP = "stop:";
  private static final int LONGEST_LABEL = 24;
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");

  private final Map<Object, String> instances =
      Collections.synchronizedMap(new IdentityHashMap<>());

  public static String ofLead(String gatherId) {
    String name = FanOutNames.ofLead(gatherId);
    return Names.allowed(name) ? name : "lead-" + id(gatherId);
  }

  /** Returns the agent that keeps out a second copy of the tool's fan-out. */
  public static String ofBatch(String gatherId) {
    String name = Programs.BATCH + gatherId;
    return Names.allowed(name) ? name : Programs.BATCH + id(gatherId);
  }

  /** Returns the agent whose failure stands for a stop of a stage that has run again since. */
  public static String ofStop(String gatherId) {
    String name = STOP + gatherId;
    return Names.allowed(name) ? name : STOP + id(gatherId);
  }

  public static boolean isOfStop(String agent) {
    return agent.startsWith(STOP);
  }

  /** Digests any input. Only this object recognizes the parts that cannot be read. */
  public InputDigest digestAny(@Nullable Object input) {
    return InputDigest.of(input, it -> instances.computeIfAbsent(it, any -> ShortIds.random()));
  }

  /** Returns the words of a value that may be shown, or else the words of the gather's ID. */
  public static String label(String gatherId, @Nullable Object value) {
    String label = words(text(value));
    return truncate(label.isEmpty() ? words(gatherId) : label, LONGEST_LABEL);
  }

  /** Returns the label for a display name. Long paths and URLs mostly differ at their ends. */
  public static String labelOfName(String gatherId, String displayName) {
    String masked = Secrets.maskName(displayName);
    String last = masked.substring(masked.lastIndexOf('/') + 1);
    boolean shortened = words(masked).length() > LONGEST_LABEL && !words(last).isEmpty();
    return label(gatherId, shortened ? last : masked);
  }

  /** Returns a name with at most {@code room} characters of the label. */
  static String name(String label, int room, String id) {
    String start = truncate(label, room);
    return start.isEmpty() || start.endsWith("-") ? start + id : start + "-" + id;
  }

  /**
   * Returns the ID of an input's worker.
   *
   * @param occurrence tells equal inputs apart, and counts from 1
   */
  static String idOf(String gatherId, String digest, int occurrence) {
    return id(gatherId, digest, String.valueOf(occurrence));
  }

  /** Returns the ID at the end of a name, or the whole name if it has none. */
  public static String idIn(String name) {
    return FanOutNames.hasDigest(name) ? name.substring(name.length() - ShortIds.LENGTH) : name;
  }

  /** Returns the ID under which a worker repeats its work, because a success is final (G-5). */
  public static String successorId(String worker) {
    return id(worker);
  }

  /** Returns a digest of a worker's command line, which is different in each job or run. */
  public static String ofCommand(String job, String worker, List<String> words) {
    return id(Stream.concat(Stream.of(job, worker), words.stream()).toArray(String[]::new));
  }

  private static String id(String... parts) {
    return ShortIds.of(HexFormat.fromHexDigitsToLong(new TextHash().of(List.of(parts)), 0, 16));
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
