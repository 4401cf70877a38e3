package io.agentsync.internal.directory;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A process without free file descriptors that is sent a notification. It prints how often its wait
 * returned in three seconds. Then it frees the descriptors, and prints whether it was notified.
 */
final class StarvedNotifier {

  private static final JournalName POINT = Space.of("syncpoints").journal("point");

  private StarvedNotifier() {}

  /** Runs in a process with a low limit; takes the directory of the sockets. */
  public static void main(String[] args) throws IOException {
    Notifier notifier =
        SocketNotifier.open(Path.of(args[0]), "starved", Optional.empty()).orElseThrow();
    notifier.await(Duration.ofMillis(1));
    count(notifier, 1);
    List<InputStream> all = new ArrayList<>();
    try {
      while (true) {
        all.add(new FileInputStream("/dev/null"));
      }
    } catch (IOException e) {
      System.out.println("starved " + all.size());
    }
    System.in.read();
    System.out.println("returned " + count(notifier, 3));
    for (InputStream each : all) {
      each.close();
    }
    System.out.println("notified " + isNotified(notifier));
    notifier.close();
  }

  private static int count(Notifier notifier, int seconds) {
    int returned = 0;
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    while (System.nanoTime() - end < 0) {
      notifier.await(Duration.ofSeconds(1));
      returned++;
    }
    return returned;
  }

  private static boolean isNotified(Notifier notifier) {
    boolean notified = false;
    for (int i = 0; i < 20 && !notified; i++) {
      notified = notifier.await(Duration.ofSeconds(1)).contains(POINT);
    }
    return notified;
  }
}
