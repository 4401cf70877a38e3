package io.agentsync.cli.runner;

/**
 * Notices that an output was probably cut, because its command exited without waiting for a full
 * pipe. Most commands do wait, and show it by writing more after the pipe has been full.
 */
final class PipeLevel {

  private final int capacity;
  private long total;
  private long firstFullAt = -1;
  private boolean lastWasFull;

  PipeLevel(int capacity) {
    this.capacity = capacity;
  }

  /** Notes one read, and how many bytes were in the pipe just after it. */
  synchronized void note(int count, int left) {
    total += count;
    lastWasFull = count == capacity;
    if (firstFullAt < 0 && (left == capacity || count + left == capacity)) {
      firstFullAt = total + left;
    }
  }

  synchronized boolean endedAtCapacity() {
    // A pipe that could not be enlarged may have been emptied between a command's two attempts.
    return total == firstFullAt || (lastWasFull && total <= TextSource.LONGEST);
  }
}
