package io.agentsync.cli.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a command in the namespaces that Docker gives a container. Each start has new ones, in which
 * the same process IDs come back.
 */
public final class Container {

  private static final List<String> UNSHARE =
      List.of(
          "unshare",
          "--map-root-user",
          "--time",
          "--pid",
          "--mount-proc",
          "--uts",
          "--ipc",
          "--net",
          "--kill-child");

  private static final String ENTER =
      "mount --bind \"$0\" \"$0/volume\" && hostname container && exec \"$@\"";

  /** Whether this machine lets the tests create containers. */
  public static final boolean WORKS = works();

  private Container() {}

  private static boolean works() {
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(List.of("hostname", "container"));
    try {
      return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
    } catch (IOException absent) {
      return false;
    }
  }

  /**
   * Returns a command that runs another one as the first process of a container.
   *
   * @param volume a directory that has another path inside. The command's words get that path.
   */
  public static List<String> run(Path volume, List<String> command) throws IOException {
    Files.createDirectories(inside(volume));
    List<String> words = new ArrayList<>(UNSHARE);
    words.addAll(List.of("sh", "-c", ENTER, volume.toString()));
    command.forEach(it -> words.add(it.replace(volume.toString(), inside(volume).toString())));
    return words;
  }

  /** Like {@link #run}, but the command is the child of an init, which exits with it. */
  public static List<String> runUnderInit(Path volume, List<String> command) throws IOException {
    List<String> words = new ArrayList<>(List.of("sh", "-c", "\"$@\"; exit", "init"));
    words.addAll(command);
    return run(volume, words);
  }

  private static Path inside(Path volume) {
    return volume.resolve("volume");
  }

  /**
   * Kills a container that may be starting processes, and waits until all of them are gone. If
   * {@code unshare} itself were killed, they would keep running for a moment after its exit.
   */
  public static void kill(Process container) {
    while (container.isAlive()) {
      container.children().forEach(ProcessHandle::destroyForcibly);
      LockSupport.parkNanos(10_000_000);
    }
  }

  /** Returns the first process of a container that has started. */
  public static ProcessHandle first(Process container) {
    return container.children().findFirst().orElseThrow();
  }
}
