package io.agentsync.benchmark;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/**
 * The time at which each agent last left the barrier, kept in memory that all processes share. On
 * Linux, {@link System#nanoTime} is the same clock in every process.
 */
final class Departures {

  private static final VarHandle TIME =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final long POLL_NANOS = 50_000;

  private final ByteBuffer times;

  Departures(Path file, int agents) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      times = channel.map(MapMode.READ_WRITE, 0, (long) agents * Long.BYTES);
    }
  }

  void note(int agent) {
    TIME.setVolatile(times, agent * Long.BYTES, System.nanoTime());
  }

  /**
   * Waits until every agent but the first has left the barrier after the given time, and returns
   * when the last one left.
   */
  long lastAfter(long time) {
    long last = time;
    for (int place = Long.BYTES; place < times.capacity(); place += Long.BYTES) {
      long departure = (long) TIME.getVolatile(times, place);
      while (departure - time <= 0) {
        LockSupport.parkNanos(POLL_NANOS);
        departure = (long) TIME.getVolatile(times, place);
      }
      last = Math.max(last, departure);
    }
    return last;
  }
}
