package io.agentsync.cli.screens;

import io.agentsync.model.text.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes up texts of users that look like the library's own names and commands, and finds them again
 * in output. Each has its number at both ends, as in {@code Q7[ the resume:lead ]Q7}.
 */
final class LookalikeTexts {

  private static final Pattern END = Pattern.compile("Q\\s*(\\d+)\\s*\\[|]\\s*Q\\s*(\\d++)(?!\\[)");
  private static final Pattern MASK = Pattern.compile("\\s*\\*{3}");
  private static final Pattern CUT = Pattern.compile("\\s*(?:\\.\\s*\\.|…|~)");

  private final Random random;
  private final List<String> fragments;
  private final List<String> workers = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();
  private final List<String> kinds = new ArrayList<>();
  private final Set<String> kindsShownWhole = new TreeSet<>();

  LookalikeTexts(Random random, Path store) {
    this.random = random;
    this.fragments =
        List.of(
            "fanout:orders",
            "the fanout:orders",
            "resume:lead",
            "the resume:lead",
            "orders-lead",
            "the orders-lead",
            store.toString(),
            "sync-diag redo x --job j",
            "see: sync-diag list; then",
            "--store " + ShellWord.of(store.toString()),
            "run: chmod +t /x, then",
            "%s",
            "%2$d",
            "the");
  }

  /** Lets later texts contain the stored name of a worker. */
  void learn(String worker) {
    workers.add(worker);
  }

  /** Returns a new text for a job, with one of some workers of that job. */
  String next(String kind, String job, List<String> ownWorkers) {
    List<String> words = new ArrayList<>();
    words.add(pick(fragments));
    words.add(pick(fragments));
    words.add(random.nextInt(words.size() + 1), pick(ownWorkers.isEmpty() ? workers : ownWorkers));
    words.add(random.nextInt(words.size() + 1), pick(List.of(pick(workers), "clerk-" + job)));
    String text = "Q%1$d[ %2$s ]Q%1$d".formatted(texts.size(), String.join(" ", words));
    texts.add(text);
    kinds.add(kind);
    return text;
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns the kinds of text that some output has had in full. */
  Set<String> kindsShownWhole() {
    return kindsShownWhole;
  }

  /**
   * Returns output without the texts of users. Those must be unchanged, except for line breaks and
   * for a part that is left out with an ellipsis.
   *
   * @param masks whether a mask may replace a part
   */
  String remove(String output, boolean masks, List<String> changed) {
    StringBuilder rest = new StringBuilder();
    Matcher end = END.matcher(output);
    int from = 0;
    while (end.find(from)) {
      boolean opens = end.group(1) != null;
      int number = Integer.parseInt(end.group(opens ? 1 : 2));
      String text = number < texts.size() ? texts.get(number).replace(" ", "") : "";
      int start = opens ? end.start() : backward(output, end.end(), from, text);
      int stop = opens ? forward(output, start, text) : end.end();
      if (output.substring(start, stop).replaceAll("\\s", "").equals(text)) {
        kindsShownWhole.add(kinds.get(number));
      } else if (opens && masks && MASK.matcher(output).region(stop, output.length()).lookingAt()) {
        int close = output.indexOf("]Q" + number, stop);
        int endOfLine = (output + "\n").indexOf('\n', stop);
        stop = 0 <= close && close < endOfLine ? close : endOfLine;
      } else if (opens && !isCut(output, stop)) {
        changed.add(
            "%s: \"%s\" became \"%s\""
                .formatted(
                    kinds.get(number),
                    texts.get(number),
                    output.substring(start, Math.min(output.length(), stop + 40))));
      }
      rest.append(output, from, start).append("TEXT");
      from = Math.max(stop, end.end());
    }
    return rest.append(output, from, output.length()).toString();
  }

  /** The first dot of an ellipsis may have been taken for one in the text. */
  private static boolean isCut(String output, int at) {
    Matcher cut = CUT.matcher(output);
    return cut.region(at, output.length()).lookingAt()
        || cut.region(at - 1, output.length()).lookingAt();
  }

  /** Returns where the output stops following a text. */
  private static int forward(String output, int from, String text) {
    int end = from;
    for (int at = from, next = 0; at < output.length() && next < text.length(); at++) {
      if (output.charAt(at) == text.charAt(next)) {
        next++;
        end = at + 1;
      } else if (!Character.isWhitespace(output.charAt(at))) {
        break;
      }
    }
    return end;
  }

  /** Returns where the output begins to follow the end of a text. */
  private static int backward(String output, int to, int limit, String text) {
    String reversed = new StringBuilder(output.substring(limit, to)).reverse().toString();
    return to - forward(reversed, 0, new StringBuilder(text).reverse().toString());
  }
}
