package io.agentsync.cli;

import io.agentsync.internal.session.StoreErrors;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Creates a journal without free file descriptors, and prints whether that would be retried. */
final class StarvedWriter {

  private StarvedWriter() {}

  public static void main(String[] args) throws Exception {
    try (JournalStore store = Engines.open(args[0], Durability.PROCESS)) {
      store.create(Space.of("syncpoints").journal("first")).close();
      // The C library loads its translations at the first error, and needs a descriptor for that.
      openUntilFailure(args[0] + "/absent", new ArrayList<>());
      // A class in a directory cannot be loaded without a descriptor.
      for (String name :
          List.of(
              "directory.FileErrors",
              "engine.ShortageException",
              "machine.SystemCommand",
              "machine.SystemError",
              "session.StoreErrors")) {
        Class.forName("io.agentsync.internal." + name);
      }
      List<InputStream> open = new ArrayList<>();
      // The first failure has no descriptor to spare, and the second has the system's answer.
      for (String name : List.of("second", "third")) {
        try {
          openUntilFailure("/dev/null", open);
          store.create(Space.of("syncpoints").journal(name)).close();
        } catch (StoreException e) {
          while (!open.isEmpty()) {
            open.remove(0).close();
          }
          System.out.println(StoreErrors.mayPass(e));
          failOtherwise(store);
        }
      }
    }
  }

  private static void openUntilFailure(String file, List<InputStream> open) {
    try {
      while (true) {
        open.add(new FileInputStream(file));
      }
    } catch (IOException e) {
      // No descriptor is left, or the file is absent.
    }
  }

  private static void failOtherwise(JournalStore store) {
    try (JournalStore wrong =
        Engines.open(store.location() + "/" + "x".repeat(300), Durability.PROCESS)) {
      wrong.exists();
    } catch (StoreException e) {
      System.out.println(StoreErrors.mayPass(e));
    }
  }
}
