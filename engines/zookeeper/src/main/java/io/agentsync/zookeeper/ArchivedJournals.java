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
import java.util.LinkedHashMap;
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
import org.apache.zookeeper.data.Stat;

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
    this.znodes = znodes.underLocks();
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

    static Removal of(Znode znode) {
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
    if (!(journal instanceof ZooKeeperJournal removed)) {
      return;
    }
    JournalName name = removed.name();
    ReadBatch before = readName(name);
    while (before.data(paths.currentJournal(name)).filter(removed::isNamedBy).isPresent()
        && !tryRemove(removed, tombstone, before)) {
      // A parent was missing, or the tombstone was created or deleted concurrently.
      before = readName(name);
    }
    if (before.data(paths.history(name)).isPresent()) {
      deleteOverLimit(name);
    }
  }

  private ReadBatch readName(JournalName name) {
    return new ReadBatch(client)
        .addData(paths.currentJournal(name))
        .addData(paths.tombstone(name))
        .addData(paths.history(name))
        .addData(paths.histories(name.space()))
        .addData(paths.tombstones(name.space()))
        .send();
  }

  /** Returns the creation of the parents that a removal needs, which goes ahead of the removal. */
  private ZnodeRequest<?> missingParents(JournalName name, ReadBatch before) {
    List<String> missing = new ArrayList<>();
    for (String kind : List.of(paths.tombstones(name.space()), paths.histories(name.space()))) {
      if (before.data(kind).isEmpty()) {
        missing.addAll(List.of(kind.substring(0, kind.lastIndexOf('/')), kind));
      }
    }
    if (before.data(paths.history(name)).isEmpty()) {
      missing.add(paths.history(name));
    }
    return client.pipeline(
        missing.stream()
            .map(
                path -> ZnodeRequest.create(path, new byte[0], client.acl(), CreateMode.PERSISTENT))
            .map(creation -> creation.orElse(KeeperException.Code.NODEEXISTS, new Stat()))
            .toList());
  }

  private boolean tryRemove(ZooKeeperJournal journal, byte[] tombstone, ReadBatch before) {
    JournalName name = journal.name();
    String tombstonePath = paths.tombstone(name);
    Op leaveTombstone =
        before.data(tombstonePath).isPresent()
            ? Op.setData(tombstonePath, tombstone, -1)
            : znodes.creation(tombstonePath, tombstone, CreateMode.PERSISTENT);
    byte[] removal = new Removal(journal.token(), journal.bytes(), Instant.EPOCH).data();
    List<Op> changes =
        List.of(
            // Only the znode of a current journal has version 0.
            Op.setData(journal.path(), State.ARCHIVED.data(), 0),
            leaveTombstone,
            znodes.creation(paths.history(name) + "/", removal, CreateMode.PERSISTENT_SEQUENTIAL),
            Op.delete(paths.currentJournal(name), -1));
    try {
      client.call(znodes.transaction(changes).after(missingParents(name, before)));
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
   * being deleted. Only the beginning of each journal is fetched before the reader asks for it.
   */
  void history(JournalName name, int newest, Consumer<Journal> reader) {
    for (Removal removal : newestRemovals(name, newest)) {
      ZooKeeperJournal journal = journals.archived(name, removal.token());
      List<Entry> beginning = journal.read();
      if (!beginning.isEmpty() || !journal.isPruned()) {
        reader.accept(new ArchivedJournal(journal, beginning));
      }
    }
  }

  private List<Removal> newestRemovals(JournalName name, int newest) {
    ReadBatch batch = new ReadBatch(client).addChildren(paths.history(name)).send();
    List<String> wanted =
        OldJournal.newest(newest, batch.childPaths(paths.history(name)).stream().sorted().toList());
    wanted.forEach(batch::addData);
    batch.send();
    return wanted.stream().flatMap(path -> batch.data(path).stream()).map(Removal::of).toList();
  }

  /** Returns the names in a space that have a history. */
  List<JournalName> names(Space space) {
    List<JournalName> names = ZnodePaths.names(space, znodes.children(paths.histories(space)));
    ReadBatch histories = znodes.childrenOfAll(names.stream().map(paths::history).toList());
    return names.stream().filter(it -> !histories.children(paths.history(it)).isEmpty()).toList();
  }

  /** Returns the removals of one name by the paths of their znodes, the oldest first. */
  Map<String, Removal> removals(JournalName name) {
    return removals(List.of(name)).getOrDefault(name, Map.of());
  }

  /** Returns the removals of each of the given names, in the order of the names. */
  Map<JournalName, Map<String, Removal>> removals(List<JournalName> names) {
    ReadBatch batch = new ReadBatch(client);
    names.forEach(name -> batch.addChildren(paths.history(name)));
    batch.send();
    names.forEach(name -> batch.childPaths(paths.history(name)).forEach(batch::addData));
    batch.send();
    Map<JournalName, Map<String, Removal>> all = new LinkedHashMap<>();
    for (JournalName name : names) {
      Map<String, Removal> removals = new TreeMap<>();
      for (String path : batch.childPaths(paths.history(name))) {
        batch.data(path).ifPresent(znode -> removals.put(path, Removal.of(znode)));
      }
      all.put(name, removals);
    }
    return all;
  }

  /**
   * Deletes an archived journal. Its history entry goes last, so that the next cleanup can finish
   * the job if this process dies partway through.
   */
  void delete(JournalName name, String historyPath, Removal removal) {
    String journal = paths.journals(name) + "/" + removal.token();
    List<String> all = new ArrayList<>(markAsPruned(journal));
    all.addAll(List.of(journal, historyPath));
    if (!znodes.deleteAtomically(all)) {
      znodes.deleteRecursively(journal);
      znodes.delete(historyPath);
    }
  }

  /** Returns the paths of the journal's records. */
  private List<String> markAsPruned(String journal) {
    ZnodeRequest<?> mark =
        znodes.transaction(List.of(Op.setData(journal, State.PRUNED.data(), -1)));
    try {
      return Znodes.pathsBelow(journal, client.call(ZnodeRequest.children(journal).after(mark)));
    } catch (NoNodeException e) {
      return List.of();
    } catch (KeeperException e) {
      throw client.failure(journal, e);
    }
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

  /** An archived journal with its beginning in memory, where a deletion cannot cut it. */
  private static final class ArchivedJournal implements Journal {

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
    public boolean reachedEnd() {
      return beginning.isEmpty() && journal.reachedEnd();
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
