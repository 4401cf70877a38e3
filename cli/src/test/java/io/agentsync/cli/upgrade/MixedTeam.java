package io.agentsync.cli.upgrade;

import static io.agentsync.cli.upgrade.LedgerMember.HELD_AT;
import static io.agentsync.cli.upgrade.LedgerMember.PHASES;
import static io.agentsync.cli.upgrade.LedgerMember.TEAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Container;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Three containers, each with a {@link LedgerMember} or a command that does the same work. Every
 * wait fails as soon as a member has worked out of turn or has exited by itself, and otherwise
 * after a minute.
 */
final class MixedTeam implements AutoCloseable {

  enum Signal {
    TERM,
    KILL
  }

  /** What a member is doing when it gets the signal. */
  enum While {
    WORKING,
    WAITING
  }

  private record Member(MemberBuild build, Process process, Path log) {}

  private final String store;
  private final Path directory;
  private final Map<String, Member> members = new TreeMap<>();

  MixedTeam(String store, Path directory) throws IOException {
    this.store = store;
    this.directory = directory;
    Files.createFile(directory.resolve("ledger"));
  }

  /** Starts a member, and waits until it has its name. */
  void start(String name, MemberBuild build) throws Exception {
    List<String> command = new ArrayList<>(build.member());
    command.addAll(List.of(name, store, directory.toString()));
    command = Container.run(directory, command);
    command.addAll(0, List.of("sh", "-c", "HOST_PID=$$ exec \"$@\"", "sh"));
    Path log = Files.createTempFile(directory, name, ".log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    members.put(name, new Member(build, process, log));
    await(name + " to register", () -> exists(process.pid() + ".registered"));
  }

  /**
   * Stops a member in the middle of a round. The team stays in that phase until {@link #release}.
   */
  void stop(String name, Signal signal, While doing) throws Exception {
    String held = doing == While.WORKING ? name : TEAM.get((TEAM.indexOf(name) + 1) % TEAM.size());
    Files.createFile(directory.resolve(held + ".hold"));
    await(held + " to reach " + HELD_AT, () -> exists(held + ".held"));
    if (doing == While.WAITING) {
      try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
        await(name + " to arrive at " + HELD_AT, () -> isWaiting(sync, name));
      }
    }

    Member member = Objects.requireNonNull(members.get(name));
    Process process = member.process();
    // Process.destroy would also close the standard input, which halts the member.
    ProcessHandle handle = signal == Signal.TERM ? Container.first(process) : process.toHandle();
    assertThat(signal == Signal.TERM ? handle.destroy() : handle.destroyForcibly()).isTrue();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("%s has exited", name).isTrue();
    assertThat(process.exitValue()).isEqualTo(signal == Signal.TERM ? 143 : 137);
    members.remove(name);
  }

  private static boolean isWaiting(AgentSynchronizer sync, String name) {
    if (!sync.syncPointIds().contains(HELD_AT)) {
      return false;
    }
    SyncStatus status = sync.getSyncStatus(HELD_AT);
    return status.state() == SyncState.SYNCING && status.arrived().contains(name);
  }

  /** Lets the member that {@link #stop} has held finish its phase. */
  void release() throws IOException {
    for (String name : TEAM) {
      Files.deleteIfExists(directory.resolve(name + ".held"));
    }
  }

  /** Waits until each of the running processes has finished this many more rounds. */
  void awaitRounds(int rounds) throws Exception {
    long goal = ledger().step() + (long) rounds * PHASES.size();
    await(
        rounds + " more rounds",
        () -> {
          TeamLedger ledger = ledger();
          return members.values().stream()
              .allMatch(it -> ledger.finishedBy(it.process().pid()) >= goal);
        });
  }

  TeamLedger ledger() throws IOException {
    return TeamLedger.parse(Files.readString(directory.resolve("ledger")));
  }

  private boolean exists(String file) {
    return Files.exists(directory.resolve(file));
  }

  private void await(String what, Callable<Boolean> done) throws Exception {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (true) {
      boolean isDone = done.call();
      List<String> violations = ledger().violations();
      if (!violations.isEmpty()) {
        throw failure("A member has worked out of turn: " + violations.get(0));
      }
      if (members.values().stream().anyMatch(it -> !it.process().isAlive())) {
        throw failure("A member has exited while the test was waiting for " + what);
      }
      if (isDone) {
        return;
      }
      if (System.nanoTime() - end > 0) {
        throw failure("Timed out waiting for " + what);
      }
      Thread.sleep(50);
    }
  }

  private AssertionError failure(String problem) throws IOException {
    StringBuilder text = new StringBuilder(problem).append("\nThe ledger ends with:\n");
    List<TeamLedger.Entry> entries = ledger().entries();
    entries.stream()
        .skip(Math.max(0, entries.size() - 12))
        .forEach(it -> text.append(it.line()).append('\n'));
    for (Map.Entry<String, Member> each : members.entrySet()) {
      Member member = each.getValue();
      text.append(
          "%s (%s, %s) printed:%n%s"
              .formatted(
                  each.getKey(),
                  member.build().name(),
                  member.process(),
                  Files.readString(member.log())));
    }
    return new AssertionError(text.toString());
  }

  @Override
  public void close() {
    members.values().forEach(it -> Container.kill(it.process()));
  }
}
