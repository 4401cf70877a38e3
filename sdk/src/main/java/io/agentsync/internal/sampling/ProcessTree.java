package io.agentsync.internal.sampling;

import io.agentsync.internal.machine.Blocking;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.machine.ProcessUsage.Role;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ProcessEvidence.Wait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One reading of a command and its descendants, and of what each of them is waiting for. */
final class ProcessTree {

  /** Bounds the cost of a reading. A larger tree is represented by its upper levels. */
  private static final int MOST_PROCESSES = 256;

  /** Keeps a sample small. The first few processes explain a stuck command. */
  private static final int MOST_BLOCKED = 3;

  /** In a pipeline, the stage that is waiting for a lock or the network holds up the others. */
  private static final List<Wait> MOST_INFORMATIVE_FIRST =
      List.of(Wait.FILE_LOCK, Wait.NETWORK, Wait.PIPE, Wait.STANDARD_INPUT, Wait.SLEEP, Wait.OTHER);

  private static final Blocking AT_SYNC_POINT =
      Blocking.specific(Wait.OTHER, "waiting at a sync point");

  private final ProcessProbe probe;
  private final Map<Long, ProcessUsage> processes = new LinkedHashMap<>();
  private final Map<Long, Blocking> waits = new LinkedHashMap<>();

  /** Creates a tree without processes. */
  ProcessTree(ProcessProbe probe) {
    this.probe = probe;
  }

  /** Reads the tree again. It keeps the processes of this reading whose parent has ended. */
  ProcessTree next(long command) {
    ProcessTree next = new ProcessTree(probe);
    if (processes.isEmpty()) {
      probe.usage(command).ifPresent(next::addWithDescendants);
    }
    for (ProcessUsage known : processes.values()) {
      if (!next.processes.containsKey(known.pid())) {
        probe.usage(known.pid()).filter(known::isSameProcess).ifPresent(next::addWithDescendants);
      }
    }
    return next;
  }

  private void addWithDescendants(ProcessUsage top) {
    Deque<ProcessUsage> found = new ArrayDeque<>(List.of(top));
    while (!found.isEmpty() && processes.size() < MOST_PROCESSES) {
      ProcessUsage process = found.remove();
      processes.put(process.pid(), process);
      probe.children(process).stream()
          .limit(MOST_PROCESSES)
          .forEach(child -> probe.usage(child).ifPresent(found::add));
    }
  }

  /** Reads what the processes are waiting for, which costs more than reading their counters. */
  void readWaits() {
    for (ProcessUsage process : processes.values()) {
      if (process.role() == Role.ARRIVAL) {
        waits.put(process.pid(), AT_SYNC_POINT);
      } else if (process.role() == Role.WORKER) {
        probe.blocking(process).ifPresent(wait -> waits.put(process.pid(), wait));
      }
    }
  }

  Collection<ProcessUsage> processes() {
    return processes.values();
  }

  boolean isAtSyncPoint() {
    return processes.values().stream().anyMatch(process -> process.role() == Role.ARRIVAL);
  }

  Optional<ProcessUsage> process(long pid) {
    return Optional.ofNullable(processes.get(pid));
  }

  /** Returns this tree's reading of a process from another reading. */
  Optional<ProcessUsage> same(ProcessUsage process) {
    return process(process.pid()).filter(process::isSameProcess);
  }

  Optional<Blocking> waitOf(ProcessUsage process) {
    return Optional.ofNullable(waits.get(process.pid()));
  }

  /** Returns the waits that best explain the tree, the most informative first. */
  List<Blocked> blocked() {
    List<Blocked> specific = new ArrayList<>();
    List<Blocked> vague = new ArrayList<>();
    for (ProcessUsage process : processes.values()) {
      Blocking wait = waits.get(process.pid());
      if (wait != null && wait.specific()) {
        specific.add(blocked(process, wait));
      } else if (wait != null && isLeaf(process)) {
        vague.add(blocked(process, wait));
      }
    }
    return (specific.isEmpty() ? vague : specific)
        .stream()
            .distinct()
            .sorted(Comparator.comparing(each -> MOST_INFORMATIVE_FIRST.indexOf(each.on())))
            .limit(MOST_BLOCKED)
            .toList();
  }

  private boolean isLeaf(ProcessUsage process) {
    return processes.values().stream()
        .noneMatch(other -> other.parent() == process.pid() && other.role() == Role.WORKER);
  }

  private Blocked blocked(ProcessUsage process, Blocking wait) {
    // A script that polls starts a new sleep each time, so the script's own ID is more useful.
    ProcessUsage named =
        process.program().equals("sleep") ? process(process.parent()).orElse(process) : process;
    String program = named.role().isTool() ? "sync-diag" : named.program();
    return new Blocked(program, named.pid(), wait.on(), wait.detail());
  }
}
