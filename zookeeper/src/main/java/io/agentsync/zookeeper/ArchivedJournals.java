package io.agentsync.zookeeper;

import io.agentsync.internal.engine.OldJournal;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import io.agentsync.zookeeper.ZooKeeperJournal.State;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.BadVersionException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.Op;

/**
 * The archived journals of a store. Their records stay where they are: a removal only deletes the
 * znode that names the current journal, and adds one to the history.
 */
final class ArchivedJournals {

  /** The servers keep all history in memory, so each name has a size limit. */
  private static final long MAX_BYTES_PER_NAME = 16L * 1024 * 1024;

  private final EnsembleClient client;
  private final Znodes znodes;
  private final ZnodePaths paths;
  private final CurrentJournals journals;

  ArchivedJournals(Znodes znodes, ZnodePaths paths, CurrentJournals journals) {
    this.client = znodes.client();
    this.znodes = znodes;
    this.paths = paths;
    this.journals = journals;
  }

  /**
   * The removal of a journal, as its znode in the history holds it.
   *
   * @param token the token of the journal
   * @param bytes the length of its records
   * @param at when it was removed, by the clock of the ensemble
   */
  record Removal(String token, long bytes, Instant at) {

    byte[] data() {
      return (token + " " + bytes).getBytes(StandardCharsets.UTF_8);
    }

    private static Removal of(Znode znode) {
      String[] words = new String(znode.data(), StandardCharsets.UTF_8).strip().split(" ", 2);
      boolean hasLength = words.length == 2 && words[1].matches("[0-9]{1,18}");
      return new Removal(
          words[0],
          hasLength ? Long.parseLong(words[1]) : 0,
          Instant.ofEpochMilli(znode.stat().getMtime()));
    }
  }

  /** Removes a journal and leaves a tombstone, in one transaction. */
  void remove(Journal journal, byte[] tombstone) {
    if (journal instanceof ZooKeeperJournal current) {
      while (current.isCurrent() && !tryRemove(current, tombstone)) {
        // A parent was missing, or the tombstone was created or deleted concurrently. Retry.
      }
      deleteOverLimit(current.name());
    }
  }

  private boolean tryRemove(ZooKeeperJournal journal, byte[] tombstone) {
    JournalName name = journal.name();
    String tombstonePath = paths.tombstone(name);
    Op leaveTombstone =
        znodes.read(tombstonePath).isPresent()
            ? Op.setData(tombstonePath, tombstone, -1)
            : znodes.creation(tombstonePath, tombstone, CreateMode.PERSISTENT);
    byte[] removal = new Removal(journal.token(), journal.bytes(), Instant.EPOCH).data();
    try {
      znodes.change(
          // Only the znode of a current journal has version 0.
          Op.setData(journal.path(), State.ARCHIVED.data(), 0),
          leaveTombstone,
          znodes.creation(paths.history(name) + "/", removal, CreateMode.PERSISTENT_SEQUENTIAL),
          Op.delete(paths.currentJournal(name), -1));
      return true;
    } catch (BadVersionException | NodeExistsException e) {
      return false;
    } catch (NoNodeException e) {
      znodes.createWithParents(paths.tombstones(name.space()));
      znodes.createWithParents(paths.history(name));
      return false;
    } catch (KeeperException e) {
      throw client.failure(journal.path(), e);
    }
  }

  /**
   * Passes the newest archived journals of a name to the reader in order, skipping any that are
   * being deleted.
   */
  void history(JournalName name, int newest, Consumer<Journal> reader) {
    List<Removal> all = List.copyOf(removals(name).values());
    for (Removal removal : OldJournal.newest(newest, all)) {
      ZooKeeperJournal journal = journals.archived(name, removal.token());
      List<Entry> beginning = readBeginning(journal);
      if (state(journal) != State.PRUNED) {
        reader.accept(new ArchivedJournal(journal, beginning));
      }
    }
  }

  /** Returns the names in a space that have a history. */
  List<JournalName> names(Space space) {
    String histories = paths.histories(space);
    return znodes.childrenOfAll(znodes.childPaths(histories)).entrySet().stream()
        .filter(history -> !history.getValue().isEmpty())
        .map(history -> history.getKey().substring(histories.length() + 1))
        .flatMap(name -> ZnodePaths.decode(name).stream())
        .map(space::journal)
        .sorted()
        .toList();
  }

  /** Returns the removals of one name by the paths of their znodes, the oldest first. */
  Map<String, Removal> removals(JournalName name) {
    List<String> history = znodes.childPaths(paths.history(name)).stream().sorted().toList();
    Map<String, Removal> removals = new TreeMap<>();
    znodes.readAll(history).forEach((path, znode) -> removals.put(path, Removal.of(znode)));
    return removals;
  }

  /**
   * Deletes an archived journal. Its history entry goes last, so that the next cleanup can finish
   * the job if this process dies partway through.
   */
  void delete(JournalName name, String historyPath, Removal removal) {
    String journal = paths.journals(name) + "/" + removal.token();
    if (znodes.write(journal, State.PRUNED.data())) {
      znodes.deleteRecursively(journal);
    }
    znodes.delete(historyPath);
  }

  private void deleteOverLimit(JournalName name) {
    Deque<Map.Entry<String, Removal>> all = new ArrayDeque<>(removals(name).entrySet());
    long bytes = all.stream().mapToLong(each -> each.getValue().bytes()).sum();
    while (bytes > MAX_BYTES_PER_NAME && all.size() > 1) {
      Map.Entry<String, Removal> oldest = all.removeFirst();
      bytes -= oldest.getValue().bytes();
      delete(name, oldest.getKey(), oldest.getValue());
    }
  }

  private State state(ZooKeeperJournal journal) {
    return znodes.read(journal.path()).map(State::of).orElse(State.PRUNED);
  }

  /** Reads an archived journal, usually all of it. */
  private static List<Entry> readBeginning(ZooKeeperJournal journal) {
    List<Entry> beginning = new ArrayList<>();
    List<Entry> some = journal.read();
    while (!some.isEmpty()) {
      beginning.addAll(some);
      some = journal.bytes() < ArchivedJournal.MAX_BYTES ? journal.read() : List.of();
    }
    return beginning;
  }

  /** An archived journal with its beginning in memory, where a deletion cannot cut it. */
  private static final class ArchivedJournal implements Journal {

    private static final long MAX_BYTES = 8L * 1024 * 1024;

    private final ZooKeeperJournal journal;
    private List<Entry> beginning;

    private ArchivedJournal(ZooKeeperJournal journal, List<Entry> beginning) {
      this.journal = journal;
      this.beginning = beginning;
    }

    @Override
    public JournalName name() {
      return journal.name();
    }

    @Override
    public String place() {
      return journal.place();
    }

    @Override
    public List<Entry> read() {
      List<Entry> read = beginning.isEmpty() ? journal.read() : beginning;
      beginning = List.of();
      return read;
    }

    @Override
    public boolean append(List<byte[]> records) {
      return journal.append(records);
    }

    @Override
    public boolean isCurrent() {
      return false;
    }

    @Override
    public void sync() {
      journal.sync();
    }

    @Override
    public void close() {
      journal.close();
    }
  }
}
