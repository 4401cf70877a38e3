package io.agentsync.internal.codec;

/** Says why a value has no JSON form. {@link PayloadWriter} adds whose payload it is. */
final class UnwritableValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnwritableValueException(String reason) {
    super(reason);
  }
}
