package io.agentsync.internal.machine;

/** The flags of an open file descriptor on Linux, as in open(2). */
record DescriptorFlags(long bits) {
  private static final int ACCESS_MODE = 3;
  private static final int READ_ONLY = 0;
  private static final int WRITE_ONLY = 1;
  private static final int APPEND = 02000;
  private static final int NON_BLOCKING = 04000;

  /** Reads the flags from the text of {@code /proc/PID/fdinfo/N}. An empty text has none. */
  static DescriptorFlags in(String fdinfo) {
    // The kernel writes this one field in octal.
    return new DescriptorFlags(Long.parseLong(Long.toString(ProcFiles.field(fdinfo, "flags")), 8));
  }

  long accessMode() {
    return bits & ACCESS_MODE;
  }

  boolean isReadOnly() {
    return accessMode() == READ_ONLY;
  }

  boolean isWriteOnly() {
    return accessMode() == WRITE_ONLY;
  }

  boolean appends() {
    return (bits & APPEND) != 0;
  }

  boolean isNonBlocking() {
    return (bits & NON_BLOCKING) != 0;
  }
}
