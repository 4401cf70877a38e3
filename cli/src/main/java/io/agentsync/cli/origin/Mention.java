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
   * @param inText whether the name is only a piece of its word
   */
  record AtPath(String key, String name, Path path, boolean ofInput, boolean inText)
      implements Mention {}

  /** An exported function of bash. */
  record Function(String key, String name, String digest) implements Mention {}

  /** A file descriptor, such as {@code /dev/fd/63}. */
  record Descriptor(String key, String name, boolean isReadablePipe) implements Mention {}
}
