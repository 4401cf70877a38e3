package io.agentsync.cli.origin;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Cuts a shell string or a prompt into the pieces that may be names. It parses no shell syntax.
 * Stored origins refer to a piece by its position, so these rules are part of the store format.
 */
final class WordPieces {

  /** A longer word is a document, whose mentions of files are no instruction to read them. */
  static final int LONGEST = 1_000;

  private static final Pattern REDIRECTION =
      Pattern.compile(">[>|&]?\\s*+(?:\"[^\"]*+\"|'[^']*+'|[^\\s;|&()<>]*+)");

  /** The dots at its end belong to the sentence. */
  private static final Pattern PIECE =
      Pattern.compile("[^\\s\\p{Z}\"'`\\p{Pi}\\p{Pf}\u201e@=,:;|&<>(){}\\[\\]$*?!#\\\\]+(?<!\\.)");

  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"|'[^']*+'");

  /**
   * One piece of a word.
   *
   * @param inSentence whether it stands in quotes, together with white space
   */
  record Piece(String text, boolean inSentence) {}

  private WordPieces() {}

  /** Returns the pieces of a word, without the targets of its redirections. */
  static List<Piece> of(String word) {
    return word.length() > LONGEST ? List.of() : ofAnyLength(word);
  }

  static List<Piece> ofAnyLength(String text) {
    String read = text.indexOf('>') < 0 ? text : REDIRECTION.matcher(text).replaceAll(" ");
    BitSet sentences = new BitSet();
    QUOTED
        .matcher(read)
        .results()
        .filter(it -> it.group().chars().anyMatch(Character::isWhitespace))
        .forEach(it -> sentences.set(it.start(), it.end()));
    return PIECE
        .matcher(read)
        .results()
        .map(it -> new Piece(it.group(), sentences.get(it.start())))
        .toList();
  }

  /** Returns whether a piece looks like the name of a file, rather than like a word or a URL. */
  static boolean isPath(String piece) {
    return (piece.contains(".") || piece.contains("/")) && !piece.startsWith("//");
  }
}
