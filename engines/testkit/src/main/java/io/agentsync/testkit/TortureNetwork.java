package io.agentsync.testkit;

import io.agentsync.journal.JournalStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides where the processes of {@link TortureContract} run. If the store has a server, each
 * process is on a simulated machine of its own, 20 ms away from that server.
 */
final class TortureNetwork implements AutoCloseable {

  private static final Duration ROUND_TRIP = Duration.ofMillis(20);

  private static final Pattern LOCAL_SERVER =
      Pattern.compile("(?:127\\.0\\.0\\.1|localhost):(\\d+)");

  /** Runs its arguments with the boot ID in the file {@code $0}, and keeps the process ID. */
  private static final String WITH_BOOT_ID =
      "mount --bind \"$0\" /proc/sys/kernel/random/boot_id && exec \"$@\"";

  private final List<SlowLink> links = new ArrayList<>();
  private final boolean severalMachines;
  private final String location;
  private final Path directory;
  private final boolean canHideProcesses;

  TortureNetwork(JournalStore store, String location, Path directory)
      throws IOException, InterruptedException {
    this.severalMachines = SimulatedMachine.canUse(store);
    this.directory = directory;
    String distant = location;
    for (Matcher server = LOCAL_SERVER.matcher(location); severalMachines && server.find(); ) {
      SlowLink link = new SlowLink(Integer.parseInt(server.group(1)), ROUND_TRIP);
      links.add(link);
      distant = link.through(distant);
    }
    this.location = distant;
    this.canHideProcesses = severalMachines && succeeds(withBootId(0));
  }

  /** Returns the location at which the processes reach the store. */
  String location() {
    return location;
  }

  boolean hasSeveralMachines() {
    return severalMachines;
  }

  /**
   * Returns the command that wraps a process. Where the system allows it, the process gets its own
   * kernel boot ID, so that other processes cannot prove its death from the process table.
   */
  List<String> wrapper(int machine) throws IOException {
    return canHideProcesses ? withBootId(machine) : List.of();
  }

  private List<String> withBootId(int machine) throws IOException {
    Path bootId = Files.writeString(directory.resolve("boot-" + machine), "machine-" + machine);
    return List.of(
        "unshare", "--map-root-user", "--mount", "sh", "-c", WITH_BOOT_ID, bootId.toString());
  }

  private static boolean succeeds(List<String> wrapper) throws InterruptedException {
    List<String> command = new ArrayList<>(wrapper);
    command.add("true");
    try {
      ProcessBuilder builder = new ProcessBuilder(command);
      return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    } catch (IOException notLinux) {
      return false;
    }
  }

  @Override
  public void close() {
    links.forEach(SlowLink::close);
  }
}
