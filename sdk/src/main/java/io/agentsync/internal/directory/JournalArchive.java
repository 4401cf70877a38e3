package io.agentsync.internal.directory;

import io.agentsync.internal.engine.OldJournal;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.PrunedHistory;
import io.agentsync.journal.Retention;
import io.agentsync.journal.Space;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Moves finished journals into the history, and deletes old ones. {@link DirectoryStore#remove}
 * delegates to this class, because for an engine, removing a journal means archiving it.
 *
 * <p>An archived file's modification time records when it was archived, and the settings file's
 * modification time records the last cleanup. File times are used because setting them works even
 * on a full disk.
 */
final class JournalArchive {

  private static final long MAX_BYTES_PER_NAME = 64L * 1024 * 1024;

  /**
   * From this size, a file counts toward the limit only after a check of its content, so that a
   * large file of the user's does not displace the history. At most 16 such journals fit.
   */
  private static final long LARGE_BYTES = MAX_BYTES_PER_NAME / 16;

  private final DirectoryLayout layout;
  private final OwnFiles own;
  private final InstantSource clock;

  JournalArchive(DirectoryLayout layout, OwnFiles own, InstantSource clock) {
    this.own = own;
    this.layout = layout;
    this.clock = clock;
  }

  /** Archives a journal. Does nothing if its name no longer refers to it. */
  void add(Journal journal, byte[] tombstone, boolean durable) {
    if (!journal.isCurrent()) {
      return;
    }
    if (durable) {
      journal.sync();
    }
    JournalName name = journal.name();
    Path from = layout.journal(name);
    Path history = layout.history(name);
    own.requireWritable(name.space(), layout.tombstone(name));
    StateFiles.replace(layout.tombstone(name), tombstone, durable);
    setDate(from, dateOfArchiving());
    while (journal.isCurrent() && !move(from, history)) {
      // A cleanup has just deleted the empty directory.
    }
    if (durable) {
      StateFiles.syncDirectory(history);
      StateFiles.syncDirectory(Objects.requireNonNull(from.getParent()));
    }
    deleteExcess(name.space(), history);
  }

  /** Returns whether the file was moved; not if it or the directory has been deleted. */
  private static boolean move(Path from, Path history) {
    StateFiles.createDirectories(history);
    List<Path> files = files(history);
    long number = files.isEmpty() ? 1 : number(files.getLast()) + 1;
    Path to = history.resolve(number + ".jsonl");
    try {
      StateFiles.move(from, to);
      return true;
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw FileErrors.of(from, "cannot be moved to " + to, e);
    }
  }

  /** A name may have thousands of small files, so those are opened only to be deleted (W-4). */
  private void deleteExcess(Space space, Path history) {
    Deque<Map.Entry<Path, Long>> files = new ArrayDeque<>();
    for (Path file : files(history)) {
      long size = size(file);
      if (size < LARGE_BYTES || own.isOwn(space, file)) {
        files.add(Map.entry(file, size));
      }
    }
    long bytes = files.stream().mapToLong(Map.Entry::getValue).sum();
    while (bytes > MAX_BYTES_PER_NAME && files.size() > 1) {
      Map.Entry<Path, Long> oldest = files.removeFirst();
      bytes -= oldest.getValue();
      if (own.isOwn(space, oldest.getKey())) {
        StateFiles.delete(oldest.getKey());
      }
    }
  }

  /** Passes the newest archived journals of a name to a reader, the oldest of them first. */
  void read(JournalName name, int newest, Consumer<Journal> reader) {
    List<Path> all = files(layout.history(name));
    // From the end, because checking a file opens it.
    Deque<Path> wanted = new ArrayDeque<>();
    for (int i = all.size() - 1; i >= 0 && wanted.size() < newest; i--) {
      if (own.isInStore(name.space(), all.get(i))) {
        wanted.addFirst(all.get(i));
      }
    }
    for (Path file : wanted) {
      DirectoryJournal.open(name, file)
          .ifPresent(journal -> {
            try (journal) {
              reader.accept(journal);
            }
          });
    }
  }

  /** Returns the sorted names in a space that have archived journals besides the given ones. */
  List<JournalName> names(Space space, Set<String> pruned) {
    return StateFiles.directories(layout.histories(space)).stream()
        .filter(history ->
            files(history).stream()
                .anyMatch(it -> own.isInStore(space, it) && !pruned.contains(place(it))))
        .flatMap(history -> DirectoryLayout.historyIn(space, history).stream())
        .sorted()
        .toList();
  }

  /** Deletes archived journals by their age; see {@link Retention}. */
  PrunedHistory prune(Duration age, Predicate<JournalName> where, boolean dryRun) {
    // In this order, or another process's pruning would look like a clock that has gone backward.
    Instant last = date(layout.settings());
    Instant now = clock.instant();
    Set<Path> thinned = new LinkedHashSet<>();
    List<OldJournal> all = all(now, thinned::add);
    Retention retention = new Retention(age, last, OldJournal.dates(all), now);
    PrunedHistory pruned = OldJournal.prune(all, retention, where, dryRun);
    if (!dryRun) {
      thinned.forEach(StateFiles::deleteIfEmpty);
      finishCleanup(now, retention);
    }
    List<String> warnings = new ArrayList<>(pruned.warnings());
    FileOwnership.warning(layout.root()).ifPresent(warnings::add);
    return new PrunedHistory(pruned.deleted(), warnings);
  }

  private List<OldJournal> all(Instant now, Consumer<Path> deletedFrom) {
    List<OldJournal> all = new ArrayList<>();
    for (Space space : layout.spacesWithHistory(own.formats()::uses)) {
      for (Path history : StateFiles.directories(layout.histories(space))) {
        JournalName name = DirectoryLayout.historyIn(space, history).orElse(null);
        if (name == null) {
          // No journal has such a name, so the directory is the user's (W-4).
          continue;
        }
        for (Path file : ownFiles(space, history)) {
          Runnable delete =
              () -> {
                StateFiles.delete(file);
                deletedFrom.accept(history);
              };
          all.add(new OldJournal(name, place(file), date(file), delete, () -> setDate(file, now)));
        }
      }
    }
    return all;
  }

  private String place(Path file) {
    return layout.root().relativize(file).toString();
  }

  private void finishCleanup(Instant now, Retention retention) {
    if (retention.inDoubt()) {
      for (Path file : new Leftovers(layout, own).all()) {
        // Dating a file opens and closes it, which would free a lock of this process on it.
        if (!SessionFiles.isLock(file)) {
          setDate(file, now);
        }
      }
    }
    // After the dates above: if this process is killed before, the next cleanup is in doubt too.
    if (retention.recordsCleanup()) {
      setDate(layout.settings(), now);
    }
  }

  /**
   * Returns the current time, or the time of the last cleanup if the clock is now earlier than
   * that.
   */
  private Instant dateOfArchiving() {
    Instant last = date(layout.settings());
    Instant now = clock.instant();
    return now.isBefore(last) ? last : now;
  }

  /** Returns the time of a file; {@link Instant#EPOCH} if it has been deleted. */
  private static Instant date(Path file) {
    return StateFiles.lastChange(file).orElse(Instant.EPOCH);
  }

  private static void setDate(Path file, Instant date) {
    try {
      BusyFiles.retry(() -> Files.setLastModifiedTime(file, FileTime.from(date)));
    } catch (NoSuchFileException e) {
      // Another process has deleted or moved it.
    } catch (IOException e) {
      if (!touch(file)) {
        throw FileErrors.of(file, "cannot have its modification time set", e);
      }
    }
  }

  /** Only a file's owner may set its modification time, but any writer can update it to now. */
  private static boolean touch(Path file) {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer first = ByteBuffer.allocate(1);
      return channel.read(first, 0) == 1 && channel.write(first.flip(), 0) == 1;
    } catch (IOException e) {
      return false;
    }
  }

  private List<Path> ownFiles(Space space, Path history) {
    return files(history).stream().filter(it -> own.isOwn(space, it)).toList();
  }

  /** Returns the files in a directory that are named like archived journals, the oldest first. */
  private static List<Path> files(Path history) {
    List<Path> files = new ArrayList<>(StateFiles.list(history));
    files.removeIf(file -> number(file) < 0);
    files.sort(Comparator.comparingLong(JournalArchive::number));
    return files;
  }

  /** Returns the number of an archived journal, or -1 for any other name. */
  static long number(Path file) {
    String name = String.valueOf(file.getFileName());
    // Without a regular expression, because sorting a long history calls this thousands of times.
    int digits = name.length() - ".jsonl".length();
    boolean fits =
        name.endsWith(".jsonl")
            && digits >= 1
            && digits <= 18
            && name.chars().limit(digits).allMatch(it -> it >= '0' && it <= '9');
    return fits ? Long.parseLong(name, 0, digits, 10) : -1;
  }

  private static long size(Path file) {
    return StateFiles.regularFile(file).map(BasicFileAttributes::size).orElse(0L);
  }
}
