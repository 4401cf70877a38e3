package io.agentsync.internal.directory;

import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A disk that refuses some writes to journals, below the real engine, as ext4 shows it: what a sync
 * could not write counts as written, is lost with the rest of its last page, and is reported once
 * to each descriptor that was open by then; to a later one only if none has reported it yet.
 *
 * <p>For one thread.
 */
public final class FlakyDisk implements AutoCloseable {

  private static final int PAGE = 4096;

  private final Path root;
  private final Map<Object, Inode> inodes = new HashMap<>();
  private final List<Descriptor> open = new ArrayList<>();
  private int firstRefused;
  private int lastRefused;
  private int writes;
  private int emptiedBefore;
  private int calls;

  /** A disk that works, with a store in a directory. */
  public FlakyDisk(Path root) {
    this.root = root;
  }

  /**
   * Lets the disk refuse what syncs have to write.
   *
   * @param first the first sync that is refused, counted from 1, of those that have to write
   * @param count the number of syncs that are refused from there on
   */
  public FlakyDisk refuse(int first, int count) {
    firstRefused = first;
    lastRefused = first + count - 1;
    return this;
  }

  /**
   * Lets a journal be emptied in place, as {@code truncate} does it.
   *
   * @param call before which read, append or sync of a journal, counted from 1
   */
  public FlakyDisk emptyBefore(int call) {
    emptiedBefore = call;
    return this;
  }

  /** Returns the number of reads, appends and syncs of journals so far. */
  public int calls() {
    return calls;
  }

  /** Returns whether all that was to go wrong has gone wrong. */
  public boolean worksAgain() {
    return writes >= lastRefused && calls >= emptiedBefore;
  }

  /** Returns the store as one process sees it. */
  public JournalStore store() {
    return store(root);
  }

  /** Returns a copy of the store as it would be after a power failure at this moment. */
  public JournalStore afterPowerCut(Path copy) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.toList()) {
        Path target = copy.resolve(root.relativize(path));
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else if (Files.isRegularFile(path)) {
          Inode inode = inodes.get(StateFiles.key(path).orElseThrow());
          byte[] content = Files.readAllBytes(path);
          Files.write(target, inode == null ? content : inode.durable(content));
        }
      }
    }
    return store(copy);
  }

  @Override
  public void close() throws IOException {
    for (Descriptor file : open) {
      file.release();
    }
  }

  private JournalStore store(Path directory) {
    return new DirectoryStore(
        new DirectoryLayout(directory),
        Durability.POWER,
        Optional.empty(),
        this::open,
        InstantSource.system());
  }

  private JournalFile open(Path path, Object key) throws IOException {
    Descriptor file = new Descriptor(path, key, inodes.computeIfAbsent(key, any -> new Inode()));
    // Held until the end, so that no other file is given its inode.
    open.add(file);
    return file;
  }

  private static final class Inode {

    private final List<long[]> lost = new ArrayList<>();
    private long written;
    private long failures;
    private boolean reported = true;

    byte[] durable(byte[] content) {
      byte[] left = Arrays.copyOf(content, (int) Math.min(written, content.length));
      for (long[] range : lost) {
        int from = (int) Math.min(range[0], left.length);
        Arrays.fill(left, from, (int) Math.min(range[1], left.length), (byte) 0);
      }
      return left;
    }
  }

  private final class Descriptor extends StreamJournalFile {

    private final Path path;
    private final Inode inode;
    private long known;

    Descriptor(Path path, Object key, Inode inode) throws IOException {
      super(path, key);
      this.path = path;
      this.inode = inode;
      this.known = inode.reported ? inode.failures : -1;
    }

    @Override
    public int read(long from, byte[] buffer) throws IOException {
      count();
      return super.read(from, buffer);
    }

    @Override
    public boolean append(byte[] bytes) throws IOException {
      count();
      return super.append(bytes);
    }

    @Override
    public void sync() throws IOException {
      count();
      long size = Files.size(path);
      if (size > inode.written) {
        writes++;
        if (writes >= firstRefused && writes <= lastRefused) {
          inode.failures++;
          inode.reported = false;
          inode.lost.add(new long[] {inode.written, (size / PAGE + 1) * PAGE});
        }
        inode.written = size;
      }
      if (known != inode.failures) {
        known = inode.failures;
        inode.reported = true;
        throw new SyncFailedException("sync failed");
      }
    }

    @Override
    public void syncEntry() {
      // Entries of directories are in the journal of the file system, which stops when it fails.
    }

    @Override
    public void close() {
      // The disk does.
    }

    void release() throws IOException {
      super.close();
    }

    private void count() throws IOException {
      if (++calls == emptiedBefore) {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
          channel.truncate(0);
        }
        inode.written = 0;
      }
    }
  }
}
