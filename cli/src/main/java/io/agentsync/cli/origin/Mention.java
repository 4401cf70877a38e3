package io.agentsync.cli.origin;

import java.nio.file.Path;

/** Something that a command line mentions, and that its result may therefore depend on. */
sealed interface Mention {

  /** Returns its key in an origin, which is part of the store format. */
  String key();

  /** Returns what the user calls it. */
  String name();

  /**
   * A path, at which there may be a file, a directory, a named pipe or nothing.
   *
   * @param ofInput whether the name is made from the input of a batch
   */
  record AtPath(String key, String name, Path path, boolean ofInput, Form form) implements Mention {

    boolean inText() {
      return form != Form.WORD;
    }
  }

  /** How a name appears in a command line. */
  enum Form {
    WORD,
    /** As a piece of a word without spaces, or of a shell string outside its quoted sentences. */
    PIECE,
    /** As a piece of any other text, such as a prompt. */
    PROSE
  }

  /** An exported function of bash. */
  record Function(String key, String name, String digest) implements Mention {}

  /** A file descriptor, such as {@code /dev/fd/63}. */
  record Descriptor(String key, String name, boolean isReadablePipe) implements Mention {}
}
