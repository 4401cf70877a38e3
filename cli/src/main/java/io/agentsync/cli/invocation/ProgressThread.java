package io.agentsync.cli.invocation;

import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.internal.machine.OwnProcess;
import io.agentsync.internal.machine.Terminals;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Redraws the {@link ProgressLine} of this process, and erases it for the log and at the exit. */
record ProgressThread(ProgressLine line, OutputStream err, Charset charset) {

  private static final long TICK_MILLIS = 200;

  private static final int USUAL_COLUMNS = 80;

  void start() {
    Thread.ofPlatform().daemon().name("sync-diag-progress").start(this::run);
  }

  private void run() {
    try {
      // Most commands have ended by then, and need none of the rest.
      Thread.sleep(TICK_MILLIS);
      Runtime.getRuntime().addShutdownHook(new Thread(line::hide, "sync-diag-progress-end"));
      System.setErr(new PrintStream(erasingFirst(), true, charset));
      AtomicBoolean resized = new AtomicBoolean(line.isLasting());
      if (line.isLasting()) {
        var _ = new SignalHandlers(List.of("WINCH"), signal -> resized.set(true));
      }
      while (true) {
        if (resized.getAndSet(false)) {
          line.resize(Terminals.columns().orElse(USUAL_COLUMNS));
        }
        line.tick(Duration.ofNanos(System.nanoTime()), OwnProcess.ofPlatform()::isInForeground);
        Thread.sleep(TICK_MILLIS);
      }
    } catch (IllegalStateException e) {
      // The process is exiting already.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private OutputStream erasingFirst() {
    return new FilterOutputStream(err) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        line.erase();
        out.write(bytes, from, length);
      }
    };
  }
}
