package io.agentsync.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.internal.thread.Threads;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/** Runs {@link TeamMember} unchanged, with its standard output as the {@link SoakLedger}. */
final class SoakMemberMain {

  private SoakMemberMain() {}

  public static void main(String[] args) throws Exception {
    Threads.daemon("testkit-orphan", SoakMemberMain::endWithTheTest).start();
    long pid = ProcessHandle.current().pid();
    System.setOut(
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8) {
          /** Makes one write, so that the lines of different processes do not mix. */
          @Override
          public void println(@Nullable String line) {
            writeBytes((pid + " " + line + "\n").getBytes(UTF_8));
          }
        });
    TeamMember.main(args);
  }

  private static void endWithTheTest() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The input has ended either way.
    }
    Runtime.getRuntime().halt(1);
  }
}
