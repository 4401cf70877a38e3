package io.agentsync.cli.text;

import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.ShellWord;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * What the terminal, pipe or file that receives the output can display.
 *
 * @param unicode whether it can show characters beyond ASCII
 * @param width columns of the terminal, if known
 * @param names what the text calls the agents that the library has named
 */
public record TextStyle(boolean colour, boolean unicode, OptionalInt width, ShownNames names) {

  public TextStyle(boolean colour, boolean unicode, OptionalInt width) {
    this(colour, unicode, width, ShownNames.STORED);
  }

  public TextStyle naming(ShownNames other) {
    return new TextStyle(colour, unicode, width, other);
  }

  /** Returns the same style without a width. */
  public TextStyle unlimited(boolean withColour) {
    return new TextStyle(withColour, unicode, OptionalInt.empty(), names);
  }

  /** Returns escaped text in the color of its meaning. */
  public String paint(Tone tone, CharSequence text) {
    return colour ? tone.paint(shown(text)) : shown(text);
  }

  /** Returns escaped text in one line. Only a {@link Text} has agents that can get other names. */
  public String shown(CharSequence text) {
    if (unicode) {
      return TextEscaper.text(named(text));
    }
    return TextEscaper.ascii(named(text instanceof Text it ? it.map(TextStyle::inAscii) : text));
  }

  /** Uses shell escapes in a command, so that it still works when it is pasted. */
  private static Text.Part inAscii(Text.Part part) {
    return part instanceof Text.Command it
        ? new Text.Words(
            it.words().stream().map(ShellWord::inAscii).collect(Collectors.joining(" ")))
        : part;
  }

  /**
   * Returns a text in one line, with the names that people know, for shortening it before it is
   * shown.
   */
  public String named(CharSequence text) {
    return FreeText.inOneLine(
        text instanceof Text parts ? names.show(parts).toString() : text.toString());
  }

  /** Returns what stands between a count and the thing that is counted. */
  public String times() {
    return unicode ? " × " : " x ";
  }

  /** Returns the same style for another width. */
  public TextStyle within(int columns) {
    return new TextStyle(colour, unicode, OptionalInt.of(columns), names);
  }

  /** Starts a report on one store with its location and an empty line. */
  public List<String> pageOf(String store) {
    return new ArrayList<>(List.of(plain("Store: " + TextEscaper.text(store)), ""));
  }

  /** Returns a report that consists of the store's location and one sentence. */
  public List<String> briefly(String store, CharSequence sentence) {
    List<String> lines = new ArrayList<>(List.of(plain("Store: " + TextEscaper.text(store))));
    lines.addAll(AdviceLines.of("", sentence, this));
    return lines;
  }

  /** Fits a message to the terminal, without color. Commands in it can still be pasted. */
  public List<String> message(CharSequence line) {
    String text = line.toString();
    String indent = text.substring(0, text.length() - text.stripLeading().length());
    return AdviceLines.of(indent, line, new TextStyle(false, unicode, width, names));
  }

  /** Wraps the lines that are too long for the terminal, and indents their continuations. */
  public List<String> wrap(List<String> lines) {
    return width.isEmpty()
        ? lines
        : lines.stream().flatMap(line -> TextWrapper.of(line, width.getAsInt()).stream()).toList();
  }

  public List<String> wrap(String line) {
    return wrap(List.of(line));
  }

  /** Wraps one line, with the given indent for its continuations. */
  public List<String> wrap(String line, int indent) {
    return width.isEmpty() ? List.of(line) : TextWrapper.hanging(line, width.getAsInt(), indent);
  }

  public String plain(CharSequence text) {
    return paint(Tone.PLAIN, text);
  }
}
