package io.agentsync.internal.codec;

/** Indicates that a newer version wrote the journal, so this version must not use it. */
public final class UnknownFormatException extends Exception {
  private static final long serialVersionUID = 1L;

  UnknownFormatException(long version, long known) {
    super(
        "is in format %d, but this version of agent-sync supports only format %d. Use the version that wrote it"
            .formatted(version, known),
        null,
        false,
        false);
  }
}
