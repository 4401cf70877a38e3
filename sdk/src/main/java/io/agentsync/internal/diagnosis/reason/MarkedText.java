package io.agentsync.internal.diagnosis.reason;

import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores which words of a text are the names of agents. The text itself is stored as programs read
 * it, and its marks are the numbers of those words, counted from 0, as in {@code 0,7}.
 */
final class MarkedText {

  /** What may be a name. Punctuation at its end belongs to the sentence. */
  private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.:/-]*\\w)?");

  private MarkedText() {}

  static String marksOf(Text text) {
    List<String> marks = new ArrayList<>();
    Matcher word = WORD.matcher(text.toString());
    boolean found = word.find();
    int number = 0;
    int end = 0;
    for (Text.Part part : text.parts()) {
      end += part.toString().length();
      for (; found && word.start() < end; found = word.find(), number++) {
        if (part instanceof Text.Agents agents && agents.names().contains(word.group())) {
          marks.add(Integer.toString(number));
        }
      }
    }
    return String.join(",", marks);
  }

  /** Reads a text. Older versions have stored no marks, so any word that fits may be a worker. */
  static Text read(String stored, Optional<String> marks) {
    List<String> numbers = List.of(marks.orElse("").split(",", -1));
    List<MatchResult> words = WORD.matcher(stored).results().toList();
    List<Text> pieces = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < words.size(); i++) {
      MatchResult word = words.get(i);
      if (marks.isPresent()
          ? numbers.contains(Integer.toString(i))
          : FanOutNames.hasDigest(word.group())) {
        pieces.add(Text.quote(stored.substring(from, word.start())));
        pieces.add(Text.agent(word.group()));
        from = word.end();
      }
    }
    pieces.add(Text.quote(stored.substring(from)));
    return Text.join("", pieces);
  }
}
