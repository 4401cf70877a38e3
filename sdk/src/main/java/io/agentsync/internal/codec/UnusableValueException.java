package io.agentsync.internal.codec;

import io.agentsync.model.InvalidRequestException;

/** Says why a value cannot be converted to or from JSON, and in which field. */
public final class UnusableValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private enum Fault {
    /** The built-in mapper cannot handle the class, but another mapper might. */
    TYPE,
    /** The same, although it can write the class. */
    READING,
    VALUE,
    /** No single field is to blame. */
    DEPTH
  }

  private final Fault fault;
  private final String reason;
  private final String path;

  UnusableValueException(String reason) {
    this(Fault.VALUE, reason, "");
  }

  private UnusableValueException(Fault fault, String reason, String path) {
    super(path.isEmpty() ? reason : PayloadErrors.subject(path) + ": " + reason);
    this.fault = fault;
    this.reason = reason;
    this.path = path;
  }

  static UnusableValueException ofType(String reason) {
    return new UnusableValueException(Fault.TYPE, reason, "");
  }

  static UnusableValueException unreadable(String reason) {
    return new UnusableValueException(Fault.READING, reason, "");
  }

  static UnusableValueException tooDeep() {
    return new UnusableValueException(Fault.DEPTH, Json.TOO_DEEP, "");
  }

  /** Returns the same problem as seen from further out, by a path such as {@code items[2]}. */
  UnusableValueException within(String outer) {
    String separator = outer.isEmpty() || path.isEmpty() || path.startsWith("[") ? "" : ".";
    return fault == Fault.DEPTH
        ? this
        : new UnusableValueException(fault, reason, outer + separator + path);
  }

  /** Returns the error for an agent's payload at a sync point. */
  InvalidRequestException ofPayload(String agent) {
    return refusal("The payload of agent " + agent, "");
  }

  /**
   * Returns the error for a worker's result.
   *
   * @param what how to refer to the result
   */
  public InvalidRequestException ofResult(String what) {
    return switch (fault) {
      case TYPE -> refusal(what, " " + ResultWriter.USE_OWN_MAPPER);
      case READING ->
          new InvalidRequestException(
              "%s cannot be read back: %s. %s"
                  .formatted(what, getMessage(), ResultWriter.USE_OWN_MAPPER));
      case VALUE, DEPTH -> refusal(what, "");
    };
  }

  private InvalidRequestException refusal(String what, String advice) {
    return new InvalidRequestException(
        "%s cannot be written as JSON: %s.%s".formatted(what, getMessage(), advice),
        "its payload cannot be written as JSON");
  }
}
