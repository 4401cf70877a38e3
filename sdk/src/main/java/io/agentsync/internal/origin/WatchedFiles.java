package io.agentsync.internal.origin;

import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows the files that the workers of one stage name. A file is read once, and again only if its
 * times have changed. Once that has cost too much, as with a log that every command appends to, its
 * size and time stand for its contents. This class is thread-safe.
 */
public final class WatchedFiles {

  /** Computes the digests of files. */
  public interface Digests {

    /**
     * Returns the SHA-256 of each file that can be read, in hexadecimal, whole or in brief.
     *
     * @param awaited whether the whole stage is waiting for the reading, and not just one worker
     */
    Map<Path, String> of(List<Path> files, boolean awaited);
  }

  /** How many bytes of one file are read again because it has changed. */
  private static final long ALLOWANCE = 4 << 20;

  /**
   * After so many changes, the next command waits until a further one would show in the file's
   * times. More would slow down a batch with a log.
   */
  private static final int CHANGES_AWAITED = 2;

  /** Begins a version that is made from a file's size and time, instead of its contents. */
  private static final String STAMP = "~";

  /** How many bytes at each end of a file stand for all, if those are too many to read. */
  private static final int EDGE = 1_024;

  /**
   * A file at one moment.
   *
   * @param version empty if the file did not exist
   * @param edges a digest of its first and last bytes, unless it is small and has been read
   */
  private record State(FileTimes times, String version, String edges) {

    static final State ABSENT = new State(FileTimes.NONE, "", "");

    static State unread(Path file, FileTimes times) {
      // Opening a named pipe would block.
      return times.isRegularFile()
          ? new State(times, stampOf(times), edgesOf(file, times.size()))
          : ABSENT;
    }

    static State read(Path file, FileTimes times, String digest) {
      return new State(times, digest, times.size() > ALLOWANCE ? edgesOf(file, times.size()) : "");
    }

    State with(FileTimes other) {
      return new State(other, version, edges);
    }

    boolean hasDigest() {
      return !version.startsWith(STAMP) && !version.equals(NamedFile.UNKNOWN);
    }
  }

  /** A file as it was when a command began. */
  public static final class Before {
    private final Path file;
    private final State state;

    /** Whether a write by the command might leave the times as they are. */
    private final boolean racy;

    private Before(Path file, State state, boolean racy) {
      this.file = file;
      this.state = state;
      this.racy = racy;
    }
  }

  private static final class Watched {
    final State first;
    State latest;

    /** Whether any write since the latest state has changed the times. */
    boolean settled;

    volatile boolean mayOpen = true;
    long allowance = ALLOWANCE;
    int changes;

    Watched(State first, boolean settled) {
      this.first = first;
      this.latest = first;
      this.settled = settled;
    }

    synchronized State look(Path file, boolean settles) {
      if (settles && changes <= CHANGES_AWAITED) {
        FileTimes.ofRegular(file).settle();
      }
      Instant now = Instant.now();
      FileTimes times = FileTimes.ofRegular(file);
      boolean changed = times.wasWrittenSince(latest.times());
      if (changed || !settled) {
        settled = (settles && changes <= CHANGES_AWAITED) || !times.mayHaveChangedAfter(now);
        changes += changed ? 1 : 0;
        latest = times.isRegularFile() ? readAgain(file, times) : State.ABSENT;
      }
      return latest.with(times);
    }

    private State readAgain(Path file, FileTimes times) {
      if (!mayOpen) {
        return new State(times, stampOf(times), "");
      }
      if (times.size() > allowance) {
        return State.unread(file, times);
      }
      allowance -= times.size();
      return State.read(file, times, digestOfStart(file, times.size()));
    }
  }

  private final Map<Path, Watched> files = new ConcurrentHashMap<>();
  private final Digests digests;

  public WatchedFiles(Digests digests) {
    this.digests = digests;
  }

  /** Reads the files that have not been seen yet, in one pass. */
  public void readNew(Collection<Path> wanted) {
    read(wanted.stream().filter(it -> !files.containsKey(it)).toList(), true);
  }

  /**
   * Reads the files whose present contents are not known, in one pass. No command may be running.
   */
  public void readAll(Collection<Path> wanted) {
    read(wanted.stream().filter(it -> !isKnown(it)).toList(), true);
  }

  private boolean isKnown(Path file) {
    Watched known = files.get(file);
    return known != null && known.look(file, true).hasDigest();
  }

  /** Spares a file whose contents do not matter its first reading, unless it is small. */
  public void skip(Path file) {
    files.computeIfAbsent(
        file, any -> new Watched(State.unread(file, FileTimes.ofRegular(file)), false));
  }

  /** Follows a file only by its times from now on, so that it is never opened. */
  public void keepClosed(Path file) {
    watched(file).mayOpen = false;
  }

  /** Returns the digest that {@link #readAll} has found; empty if the file could not be read. */
  public Optional<String> digestOf(Path file) {
    return latest(file)
        .filter(it -> it.times().isRegularFile() && it.hasDigest())
        .map(State::version);
  }

  /** Returns the times that {@link #readAll} has found. */
  public FileTimes timesOf(Path file) {
    return latest(file).map(State::times).orElse(FileTimes.NONE);
  }

  /** Returns whether {@link #readAll} has found a version of a file. */
  public boolean holds(Path file, String version) {
    return version.startsWith(STAMP)
        ? version.equals(stampOf(timesOf(file)))
        : digestOf(file).filter(version::equals).isPresent();
  }

  /** Returns whether it has found another version. A file that is gone or unreadable has none. */
  public boolean hasChanged(Path file, String version) {
    return digestOf(file).isPresent() && !holds(file, version);
  }

  private Optional<State> latest(Path file) {
    Watched known = files.get(file);
    if (known == null) {
      return Optional.empty();
    }
    synchronized (known) {
      return Optional.of(known.latest);
    }
  }

  /** Returns whether a file has been written since it was first seen, and not only appended to. */
  public boolean wasRewritten(Path file) {
    Watched known = files.get(file);
    if (known == null || !known.first.times().isRegularFile()) {
      return false;
    }
    State now = known.look(file, true);
    return now.times().isRegularFile()
        && now.times().wasWrittenSince(known.first.times())
        && !hasOnlyGrown(file, known.first, now);
  }

  /** Notes the state of a file, which need not exist, before a command that names it. */
  public Before before(Path file) {
    FileTimes times = FileTimes.ofRegular(file);
    if (!times.isRegularFile()) {
      return new Before(file, State.ABSENT, false);
    }
    if (!files.containsKey(file)) {
      read(List.of(file), false);
    }
    Watched known = watched(file);
    synchronized (known) {
      return known.settled && !times.wasWrittenSince(known.latest.times())
          ? new Before(file, known.latest.with(times), false)
          : new Before(file, known.look(file, true), !known.settled);
    }
  }

  /** Returns what the command has seen of the file; empty if it was none, or cannot be read. */
  public Optional<NamedFile> after(Before before) {
    State found = before.state;
    FileTimes times = FileTimes.ofRegular(before.file);
    if (!times.isRegularFile() || !(before.racy || times.wasWrittenSince(found.times()))) {
      return found.version().isEmpty() || found.version().equals(NamedFile.UNKNOWN)
          ? Optional.empty()
          : Optional.of(NamedFile.read(found.version()));
    }
    Watched known = watched(before.file);
    State left = known.look(before.file, false);
    Effect effect =
        found.version().isEmpty()
            ? Effect.CREATED
            : known.mayOpen && hasOnlyGrown(before.file, found, left)
                ? Effect.APPENDED
                : Effect.REWRITTEN;
    return Optional.of(new NamedFile(found.version(), left.version(), effect));
  }

  private Watched watched(Path file) {
    return files.computeIfAbsent(file, any -> new Watched(State.ABSENT, true));
  }

  private static boolean hasOnlyGrown(Path file, State then, State now) {
    long size = then.times().size();
    return now.times().size() > size
        && (then.edges().isEmpty()
            ? digestOfStart(file, size).equals(then.version())
            : edgesOf(file, size).equals(then.edges()));
  }

  private static String edgesOf(Path file, long size) {
    int length = (int) Math.min(EDGE, size);
    byte[] edges = new byte[2 * length];
    try (InputStream start = Files.newInputStream(file);
        InputStream end = Files.newInputStream(file)) {
      end.skipNBytes(size - length);
      new DataInputStream(start).readFully(edges, 0, length);
      new DataInputStream(end).readFully(edges, length, length);
      return Sha256.inBrief(edges);
    } catch (IOException e) {
      return NamedFile.UNKNOWN;
    }
  }

  private static String stampOf(FileTimes times) {
    return STAMP + Sha256.inBrief(times.size() + " " + times.modified());
  }

  private static String digestOfStart(Path file, long bytes) {
    // Unlike a channel, this stream is not closed by an interrupt.
    try (InputStream in = Files.newInputStream(file)) {
      return Sha256.inBrief(in.readNBytes((int) bytes));
    } catch (IOException e) {
      return NamedFile.UNKNOWN;
    }
  }

  /**
   * The times come first, so a write during the reading makes them outdated, and not the digest.
   */
  private void read(List<Path> some, boolean awaited) {
    Map<Path, State> states = new LinkedHashMap<>();
    List<Path> readable = new ArrayList<>();
    for (Path file : some) {
      FileTimes times = FileTimes.ofRegular(file);
      times.settle();
      State state =
          times.isRegularFile() ? State.read(file, times, NamedFile.UNKNOWN) : State.ABSENT;
      if (states.put(file, state) == null && times.isRegularFile() && Files.isReadable(file)) {
        readable.add(file);
      }
    }
    digests
        .of(readable, awaited)
        .forEach((file, digest) ->
            states.computeIfPresent(
                file, (any, it) -> new State(it.times(), Sha256.shortened(digest), it.edges())));
    states.forEach((file, state) -> {
      Watched known = files.computeIfAbsent(file, any -> new Watched(state, true));
      synchronized (known) {
        known.latest = state;
        known.settled = true;
      }
    });
  }
}
