package io.agentsync.cli.text;

import io.agentsync.model.report.ShownNames;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * What the terminal, pipe or file that receives the output can display.
 *
 * @param unicode whether it can show characters beyond ASCII
 * @param width columns of the terminal, if known
 * @param store keeps suggested commands working without Unicode
 * @param names what the text calls the agents that the library has named
 */
public record TextStyle(
    boolean colour, boolean unicode, OptionalInt width, StoreOption store, ShownNames names) {

  public TextStyle(boolean colour, boolean unicode, OptionalInt width, StoreOption store) {
    this(colour, unicode, width, store, ShownNames.STORED);
  }

  public TextStyle naming(ShownNames other) {
    return new TextStyle(colour, unicode, width, store, other);
  }

  /** Returns the style for commands and for the users' own text, in which no name is replaced. */
  public TextStyle verbatim() {
    return naming(ShownNames.STORED);
  }

  /** Returns the same style without a width. */
  public TextStyle unlimited(boolean withColour) {
    return new TextStyle(withColour, unicode, OptionalInt.empty(), store, names);
  }

  /** Creates a style for text in which no command has to be adapted. */
  public TextStyle(boolean colour, boolean unicode, OptionalInt width) {
    this(colour, unicode, width, StoreOption.NONE);
  }

  /** Returns escaped text in the color of its meaning. */
  public String paint(Tone tone, String text) {
    return colour ? tone.paint(shown(text)) : shown(text);
  }

  /** Returns escaped text. */
  public String shown(String text) {
    String named = names.inText(text);
    return unicode ? TextEscaper.text(named) : store.inAscii(named);
  }

  /** Returns what stands between a count and the thing that is counted. */
  public String times() {
    return unicode ? " × " : " x ";
  }

  /** Returns the same style for another width. */
  public TextStyle within(int columns) {
    return new TextStyle(colour, unicode, OptionalInt.of(columns), store, names);
  }

  /** Starts a report on one store with its location and an empty line. */
  public List<String> pageOf(String store) {
    return new ArrayList<>(List.of(verbatim().plain("Store: " + store), ""));
  }

  /** Returns a report that consists of the store's location and one sentence. */
  public List<String> briefly(String store, String sentence) {
    List<String> lines = new ArrayList<>(List.of(plain("Store: " + store)));
    lines.addAll(AdviceLines.of("", sentence, this));
    return lines;
  }

  /** Fits a message to the terminal, without color. Commands in it can still be pasted. */
  public List<String> message(String line) {
    String text = line.stripLeading();
    String indent = line.substring(0, line.length() - text.length());
    return AdviceLines.of(indent, text, new TextStyle(false, unicode, width, store, names));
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

  public String plain(String text) {
    return paint(Tone.PLAIN, text);
  }
}
