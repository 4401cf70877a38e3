package io.agentsync.cli.coding.mcp.answer;

import static java.util.stream.Collectors.joining;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.JsonText;
import io.agentsync.cli.text.ResultText;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * As many of a gather's results and failures as a coding agent's client shows without truncating
 * them. Every value is written as JSON on one line, so it cannot pass for a part of the response.
 */
public final class ResultPage {

  /** Leaves room for the message within 10 KB, which is all that Codex shows some models. */
  private static final int MOST_BYTES = 8_000;

  /** An upper bound for the words and field names around a value, apart from the worker's name. */
  private static final int LABEL_BYTES = 100;

  /** A model cannot read more, and the pages are held in memory. Only a job has more. */
  private static final int MOST_IN_ALL = 16 * 1024 * 1024;

  private static final int BEGINNING = 200;

  private final List<Entry> entries = new ArrayList<>();
  private final LastText texts;
  private int bytes;

  /**
   * One of the parts of a value that fits no page.
   *
   * @param from where the part starts in the value's text
   * @param label says which part it is
   */
  private record Part(int from, int to, String label, boolean omitsRest) {}

  /** Keeps the text of the value that was shown last, since the next page usually continues it. */
  private static final class LastText {
    private final IdentityHashMap<Object, String> last = new IdentityHashMap<>(1);

    synchronized String of(Object whole) {
      if (!last.containsKey(whole)) {
        last.clear();
      }
      return last.computeIfAbsent(whole, any -> Entry.textOf(Payloads.parse(whole)));
    }
  }

  /**
   * A result or the message of a failure, or a part of one. It holds no text of its own, so that
   * the pages of a full gather take little more memory than its results.
   *
   * @param whole the message, or the result as it is stored
   * @param bytes the room that the entry takes up on its page
   */
  private record Entry(
      String worker,
      Optional<WorkerFailure> failure,
      Object whole,
      Optional<Part> part,
      int bytes) {

    /** Returns one entry, or several if the value fits no page. */
    static List<Entry> of(String worker, Optional<WorkerFailure> failure, Object whole) {
      Object value = Payloads.parse(whole);
      int labelBytes = LABEL_BYTES + 2 * worker.length();
      int bytes = labelBytes + bytesOf(value);
      if (bytes <= MOST_BYTES) {
        return List.of(new Entry(worker, failure, whole, Optional.empty(), bytes));
      }
      List<String> pieces = split(textOf(value), MOST_BYTES - labelBytes);
      List<Entry> parts = new ArrayList<>();
      int from = 0;
      for (String piece : pieces) {
        String label =
            "part %d of %d%s"
                .formatted(
                    parts.size() + 1, pieces.size(), value instanceof String ? "" : " of its JSON");
        Part part = new Part(from, from + piece.length(), label, false);
        parts.add(
            new Entry(worker, failure, whole, Optional.of(part), labelBytes + bytesOf(piece)));
        from = part.to();
      }
      return parts;
    }

    /** Returns the only entry of a result that is too large to show. */
    static Entry beginningOf(String worker, Object result) {
      String text = ResultText.of(result).head(BEGINNING);
      String label =
          "only the beginning of %s%s"
              .formatted(
                  Phrases.size(ResultText.size(result)),
                  ResultText.isText(result) ? "" : " of JSON");
      return new Entry(
          worker,
          Optional.empty(),
          text,
          Optional.of(new Part(0, text.length(), label, true)),
          LABEL_BYTES + 2 * worker.length() + bytesOf(text));
    }

    /** A value that is not a string is split as JSON text. */
    private static String textOf(Object value) {
      return value instanceof String text ? text : JsonText.write(value);
    }

    Object value(LastText texts) {
      return part.isEmpty() ? whole : texts.of(whole).substring(part.get().from(), part.get().to());
    }

    String line(LastText texts) {
      return "\n%s%s: %s"
          .formatted(
              failure
                  .map(it -> "Failure of %s (%s)".formatted(worker, it.kind()))
                  .orElse("Result from " + worker),
              part.map(which -> ", " + which.label()).orElse(""),
              JsonText.write(value(texts)));
    }
  }

  private ResultPage(LastText texts) {
    this.texts = texts;
  }

  /** Returns at least one page. Results come first, so that late evidence cannot move them. */
  public static List<ResultPage> of(
      Map<String, Object> results, Map<String, WorkerFailure> failures) {
    List<Entry> all = new ArrayList<>();
    int room = MOST_IN_ALL;
    for (Map.Entry<String, Object> result : results.entrySet()) {
      int size = ResultText.size(result.getValue());
      if (size > Math.min(room, ResultText.SMALL)) {
        all.add(Entry.beginningOf(result.getKey(), result.getValue()));
      } else {
        room -= size;
        all.addAll(Entry.of(result.getKey(), Optional.empty(), result.getValue()));
      }
    }
    failures.forEach(
        (worker, why) -> all.addAll(Entry.of(worker, Optional.of(why), why.message())));
    LastText texts = new LastText();
    ResultPage page = new ResultPage(texts);
    List<ResultPage> pages = new ArrayList<>(List.of(page));
    for (Entry entry : all) {
      int size = entry.bytes();
      if (!page.entries.isEmpty() && page.bytes + size > MOST_BYTES) {
        page = new ResultPage(texts);
        pages.add(page);
      }
      page.entries.add(entry);
      page.bytes += size;
    }
    return pages;
  }

  /** Cuts a text into pieces that fit as JSON strings, but never within a surrogate pair. */
  private static List<String> split(String text, int mostBytes) {
    List<String> pieces = new ArrayList<>();
    for (int start = 0; start < text.length(); ) {
      String piece = text.substring(start, Math.min(text.length(), start + mostBytes));
      for (int size = bytesOf(piece); size > mostBytes; size = bytesOf(piece)) {
        piece = piece.substring(0, piece.length() * mostBytes / size);
      }
      if (piece.length() > 1 && Character.isHighSurrogate(piece.charAt(piece.length() - 1))) {
        piece = piece.substring(0, piece.length() - 1);
      }
      pieces.add(piece);
      start += piece.length();
    }
    return pieces;
  }

  /** Returns the size of a value as JSON in UTF-8. */
  private static int bytesOf(Object value) {
    String json = JsonText.write(value);
    int bytes = 0;
    for (int i = 0; i < json.length(); i++) {
      char c = json.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }

  /** Returns whether this page has the beginning of a result whose rest is on no page. */
  public boolean isAbridged() {
    return entries.stream().anyMatch(it -> it.part().filter(Part::omitsRest).isPresent());
  }

  /** Returns a line for each entry, each preceded by a line break. */
  String text() {
    return entries.stream().map(entry -> entry.line(texts)).collect(joining());
  }

  JsonFields json() {
    JsonFields results = new JsonFields();
    JsonFields failures = new JsonFields();
    JsonFields parts = new JsonFields();
    for (Entry entry : entries) {
      entry.part().ifPresent(which -> parts.put(entry.worker(), which.label()));
      entry
          .failure()
          .ifPresentOrElse(
              why ->
                  failures.put(
                      entry.worker(),
                      new JsonFields()
                          .put("kind", why.kind().name())
                          .put("message", entry.value(texts))
                          .put("exitCode", why.exitCode())),
              () -> results.put(entry.worker(), entry.value(texts)));
    }
    JsonFields fields = new JsonFields().put("results", results).put("failures", failures);
    return entries.stream().anyMatch(it -> it.part().isPresent())
        ? fields.put("parts", parts)
        : fields;
  }
}
