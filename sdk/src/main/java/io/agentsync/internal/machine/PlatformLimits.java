package io.agentsync.internal.machine;

import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What agent-sync cannot do on this platform, although it can on Linux.
 *
 * @param platform the name of the platform, for people
 * @param missing one statement for each limit
 */
public record PlatformLimits(String platform, List<String> missing) {

  /**
   * The subcommands that Windows lacks, and what to do instead. Those that run a command rely on
   * signals, and the hook that setup installs is a shell script.
   */
  public static final Map<String, String> NOT_ON_WINDOWS =
      Map.of(
          "exec",
          "Run the command directly and let it call sync-diag sync or sync-diag deliver, or run all"
              + " agents in WSL.",
          "phases",
          "Use Phases in Java, or run the member in WSL.",
          "step",
          "Use SyncJob.step in Java, or run the script in WSL.",
          "fanout",
          "Use SyncJob.fanOut in Java, or run the script in WSL.",
          "setup",
          "Add an MCP server with the command \"cmd /c sync-diag mcp\" to your client's settings, or"
              + " run the client in WSL.");

  private static final String UNDETECTED_DEATHS =
      "the death of a script or coding client is not detected, because the boot ID or the process"
          + " table cannot be read";

  private static final String HIDDEN_PROCESSES =
      "the death of a script or coding client is not proven, so waits for it last until their"
          + " deadline, because /proc hides other users' processes, as with hidepid or systemd's"
          + " ProtectProc";

  private static final String SANDBOX = "this kind of Linux system";

  /** Returns the limits of this platform; empty on Linux, unless a sandbox hides its processes. */
  public static Optional<PlatformLimits> ofPlatform() {
    boolean identifiesProcesses =
        ProcessTable.identity().isPresent()
            && SystemTime.INSTANCE.now().domain().filter(SystemTime::isShared).isPresent();
    Optional<PlatformLimits> limits = of(OperatingSystem.CURRENT, identifiesProcesses);
    return limits.isEmpty() && !ProcessTable.provesDeaths()
        ? Optional.of(new PlatformLimits(SANDBOX, List.of(HIDDEN_PROCESSES)))
        : limits;
  }

  static Optional<PlatformLimits> of(OperatingSystem system, boolean identifiesProcesses) {
    if (system == OperatingSystem.LINUX) {
      return identifiesProcesses
          ? Optional.empty()
          : Optional.of(new PlatformLimits(SANDBOX, List.of(UNDETECTED_DEATHS)));
    }
    List<String> missing = new ArrayList<>();
    if (system == OperatingSystem.WINDOWS) {
      missing.add("suspended processes are not recognized");
      missing.add(Phrases.and(new TreeSet<>(NOT_ON_WINDOWS.keySet())) + " are not available");
      missing.add("monitor prints lines instead of using the full screen, and there is no pager");
      missing.add("a process that is suspended while it writes makes other writers fail after 5s");
      missing.add("time that the machine spends asleep counts toward deadlines");
      missing.add("a wait that a reboot interrupted is not aborted automatically");
      missing.add(
          "processes may stop sharing a clock after the system time changes, which can delay"
              + " timeouts and hide the death of a coding client");
      return Optional.of(new PlatformLimits("Windows", missing));
    }
    missing.add("suspended processes are not recognized, except under exec");
    missing.add("exec cannot see what a command is blocked on, and can miss background processes");
    missing.add("exec cannot pass on file descriptors above 2");
    missing.add("conversations that share one client process are not matched to their terminals");
    missing.add("an approved command may count as waiting for permission until it ends");
    if (!identifiesProcesses) {
      missing.add(UNDETECTED_DEATHS);
    }
    String name = system == OperatingSystem.MACOS ? "macOS" : "this operating system";
    return Optional.of(new PlatformLimits(name, missing));
  }
}
