package io.agentsync.internal.sampling;

import io.agentsync.internal.machine.Blocking;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.machine.ProcessUsage.Role;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.model.ProcessEvidence.Wait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One reading of a command and its descendants, and of what each of them is waiting for. */
final class ProcessTree {

  /** Bounds the cost of a reading. A larger tree is represented by its upper levels. */
  private static final int MOST_PROCESSES = 256;

  private static final Blocking AT_SYNC_POINT =
      Blocking.specific(Wait.OTHER, "waiting at a sync point");

  private final ProcessProbe probe;
  private final Map<Long, ProcessUsage> processes = new LinkedHashMap<>();
  private final Map<Long, Blocking> waits = new LinkedHashMap<>();

  /** For each pipe that a process is reading from, the processes that can write to it. */
  private final Map<String, List<ProcessUsage>> writers = new LinkedHashMap<>();

  /** Creates a tree without processes. */
  ProcessTree(ProcessProbe probe) {
    this.probe = probe;
  }

  /** Reads the tree again. It keeps the processes of this reading whose parent has ended. */
  ProcessTree next(long command) {
    probe.refresh();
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
      } else if (process.role() == Role.OBSERVER) {
        waits.put(process.pid(), Blocking.specific(Wait.OTHER, ActivitySample.OBSERVING));
      } else if (process.role() == Role.WORKER) {
        probe.blocking(process).ifPresent(wait -> waits.put(process.pid(), wait));
      }
    }
    readWriters();
  }

  private void readWriters() {
    Set<String> pipes =
        waits.values().stream().flatMap(wait -> wait.pipe().stream()).collect(Collectors.toSet());
    if (pipes.isEmpty()) {
      return;
    }
    for (ProcessUsage process : processes.values()) {
      for (String pipe : probe.writesTo(process, pipes)) {
        writers.computeIfAbsent(pipe, any -> new ArrayList<>()).add(process);
      }
    }
  }

  Collection<ProcessUsage> processes() {
    return processes.values();
  }

  boolean isAtSyncPoint() {
    return processes.values().stream().anyMatch(process -> process.role().isAtSyncPoint());
  }

  /** A helper that is listening for clients does not explain why another process is blocked. */
  WaitsFor waitsFor() {
    List<WaitsFor> all = waits.values().stream().map(Blocking::waitsFor).toList();
    if (all.contains(WaitsFor.PERSON)) {
      return WaitsFor.PERSON;
    }
    boolean awaitsAgents =
        isAtSyncPoint() || processes.values().stream().anyMatch(it -> it.role() == Role.RUNNER);
    return awaitsAgents || (!all.isEmpty() && !all.contains(WaitsFor.NOBODY))
        ? WaitsFor.OTHERS
        : WaitsFor.NOBODY;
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

  /**
   * Returns whether a process is waiting for a standard input that the command itself has set up.
   */
  boolean readsInternalInput(ProcessUsage process) {
    return waitOf(process).filter(wait -> wait.on() == Wait.STANDARD_INPUT).isPresent()
        && !probe.hasInputFromHere(process);
  }

  /** Returns the process that the given one is reading from, if it is part of this tree. */
  Optional<ProcessUsage> writerFor(ProcessUsage reader) {
    List<ProcessUsage> others =
        waitOf(reader).flatMap(Blocking::pipe).map(writers::get).orElse(List.of()).stream()
            .filter(writer -> writer.pid() != reader.pid())
            .toList();
    // A shell shares the pipe with the program that it runs, which comes later in the tree.
    return others.stream()
        .filter(writer -> waitOf(writer).isPresent())
        .reduce((earlier, later) -> later)
        .or(() -> others.stream().reduce((earlier, later) -> later));
  }
}
