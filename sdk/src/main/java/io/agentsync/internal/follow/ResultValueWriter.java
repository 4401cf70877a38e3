package io.agentsync.internal.follow;

import io.agentsync.internal.codec.ResultPartCodec;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Writes one large result to a journal of its own, and makes it durable (G-17). */
public final class ResultValueWriter {

  /** Bounds the memory, and on a server the size of a request. */
  private static final int BYTES_PER_APPEND = 512 * 1024;

  private static final int SHOWN_CHARACTERS = 80;

  private final JournalStore store;
  private final JournalName name;
  private final boolean needsSync;
  private final CRC32 checksum = new CRC32();
  private final List<byte[]> unwritten = new ArrayList<>();
  private int unwrittenBytes;
  private String start = "";
  private @Nullable Journal journal;

  private ResultValueWriter(JournalStore store, JournalName name) {
    this.store = store;
    this.name = name;
    this.needsSync = store.onOneMachine() && store.durability() == Durability.POWER;
  }

  /**
   * Writes a result.
   *
   * @param id a name that has never been used, not even by a failed attempt
   * @throws JournalAlteredException if the result was deleted while it was being written
   * @throws StoreException if the result may be incomplete
   */
  public static ResultReference write(ResultValues values, String id, StoredPayload result) {
    ResultValueWriter writer = new ResultValueWriter(values.store(), values.space().journal(id));
    try {
      return writer.write(result);
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (RuntimeException e) {
      // Retries on a full disk would otherwise never get this room back.
      discard(values, id);
      throw e;
    }
  }

  private ResultReference write(StoredPayload result) {
    try {
      result.passInPieces(this::add);
      Journal whole = flush();
      if (needsSync) {
        whole.sync();
      }
    } finally {
      if (journal != null) {
        journal.close();
      }
    }
    return new ResultReference(
        name.id(),
        result.size(),
        checksum.getValue(),
        result.hashCode(),
        result.isText(),
        start,
        result.subclasses());
  }

  private void add(String piece) {
    for (int from = 0; from < piece.length(); ) {
      int to = Math.min(piece.length(), from + ResultPartCodec.MOST_CHARACTERS);
      if (to < piece.length() && Character.isLowSurrogate(piece.charAt(to))) {
        to--;
      }
      String part = piece.substring(from, to);
      if (start.isEmpty()) {
        start = FreeText.truncate(part, SHOWN_CHARACTERS);
      }
      byte[] record = ResultPartCodec.encode(part);
      checksum.update(record);
      unwritten.add(record);
      unwrittenBytes += record.length;
      if (unwrittenBytes >= BYTES_PER_APPEND) {
        flush();
      }
      from = to;
    }
  }

  private Journal flush() {
    List<byte[]> records = List.copyOf(unwritten);
    unwritten.clear();
    unwrittenBytes = 0;
    Journal open = journal;
    if (open == null) {
      List<Journal> created = store.createNew(Map.of(name, records));
      open = created.isEmpty() ? store.create(name) : created.get(0);
      journal = open;
      if (!created.isEmpty()) {
        return open;
      }
    }
    if (!open.append(records)) {
      throw new JournalAlteredException(open.place());
    }
    if (needsSync) {
      while (!open.read().isEmpty()) {
        // Only the records that have been read are made durable.
      }
    }
    return open;
  }

  /** Deletes a result, or a part of one, that no record depends on. Never fails. */
  public static void discard(ResultValues values, String id) {
    JournalStore store = values.store();
    try (StoreLock lock = store.lock(JournalFollower.REMOVAL, JournalFollower.LOCK_TIMEOUT)) {
      store.deleteJournals(List.of(values.space().journal(id)));
    } catch (AgentSyncException e) {
      LoggerFactory.getLogger(ResultValueWriter.class)
          .debug("The unused result {} stays until its job expires.", id, e);
    }
  }
}
