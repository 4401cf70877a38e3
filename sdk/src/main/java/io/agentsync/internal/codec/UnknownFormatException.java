package io.agentsync.internal.codec;

/** Says that a newer version wrote the journal. This version must not take part in it. */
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
