package io.agentsync.internal.machine;

import io.agentsync.model.ProcessEvidence.Wait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the process that holds the file lock that another process is waiting for. */
final class LockHolders {

  /** Keeps a message readable. The end of a path says the most. */
  private static final int LONGEST_PATH = 120;

  /** Bounds the memory of a command that waits for many locks in turn. */
  private static final int MOST_REMEMBERED = 64;

  /** The column of the process ID in {@code /proc/locks}. A waiter's row has an arrow before it. */
  private static final int PID = 4;

  private final ProcFiles proc;

  /** A search reads the descriptors of every process, so it is repeated only if its result ends. */
  private final Map<String, Optional<Long>> searched = new HashMap<>();

  LockHolders(ProcFiles proc) {
    this.proc = proc;
  }

  /**
   * Describes a wait for a lock.
   *
   * @param file the path of the locked file, or empty if it is not known
   */
  Blocking waitFor(long waiter, String file) {
    String lock = file.isEmpty() ? "a file lock" : "a lock on " + shortened(file);
    String holder =
        listed(waiter)
            .flatMap(this::name)
            .or(() -> file.isEmpty() ? Optional.empty() : search(waiter, file).flatMap(this::name))
            .map(name -> ", which " + name + " holds")
            .orElse("");
    return Blocking.specific(Wait.FILE_LOCK, "blocked by " + lock + holder);
  }

  /** Returns the inodes of a process's POSIX locks. An overlay lists another device for them. */
  Set<String> inodesLockedBy(long pid) {
    Set<String> inodes = new HashSet<>();
    for (String line : proc.text("locks").lines().toList()) {
      List<String> row = ProcFiles.words(line);
      if (row.size() > PID + 1
          && row.get(1).equals("POSIX")
          && row.get(PID).equals(Long.toString(pid))) {
        String file = row.get(PID + 1);
        inodes.add(file.substring(file.lastIndexOf(':') + 1));
      }
    }
    return inodes;
  }

  /** In {@code /proc/locks}, the waiters for a lock follow the row of the process that took it. */
  private Optional<Long> listed(long waiter) {
    Optional<Long> holder = Optional.empty();
    for (String line : proc.text("locks").lines().toList()) {
      List<String> row = ProcFiles.words(line);
      if (row.size() <= PID + 1) {
        continue;
      }
      if (!row.get(1).equals("->")) {
        holder = Optional.of(Long.parseLong(row.get(PID)));
      } else if (row.get(PID + 1).equals(Long.toString(waiter))) {
        return holder;
      }
    }
    return Optional.empty();
  }

  /** After {@code flock 9} in a shell, the process that took the lock is gone; the shell has it. */
  private Optional<Long> search(long waiter, String file) {
    if (searched.size() >= MOST_REMEMBERED) {
      searched.clear();
    }
    String key = waiter + " " + file;
    Optional<Long> holder = searched.get(key);
    if (holder == null || holder.filter(pid -> !holds(pid, file)).isPresent()) {
      holder = proc.numbers("").stream().filter(pid -> holds(pid, file)).findFirst();
      searched.put(key, holder);
    }
    return holder;
  }

  private boolean holds(long pid, String file) {
    return proc.numbers(pid + "/fd").stream()
        .filter(descriptor -> proc.link(pid + "/fd/" + descriptor).equals(file))
        .anyMatch(descriptor -> proc.text(pid + "/fdinfo/" + descriptor).contains("lock:"));
  }

  private Optional<String> name(long pid) {
    return Optional.of(proc.text(pid + "/comm").strip())
        .filter(program -> !program.isEmpty())
        .map(program -> program + " (pid " + pid + ")");
  }

  private static String shortened(String path) {
    int excess = path.codePointCount(0, path.length()) - LONGEST_PATH;
    return excess <= 0 ? path : "..." + path.substring(path.offsetByCodePoints(0, excess));
  }
}
