package io.agentsync.internal.follow;

import io.agentsync.internal.codec.NamesInUseCodec;
import io.agentsync.internal.codec.NamesInUseCodec.Part;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The names that a session still holds, as its answer to one question of a cleanup (J-7).
 *
 * <p>It is a Bloom filter, so that it has a bounded size. The hashes depend on the question, so a
 * tombstone that one cleanup keeps by mistake is almost certainly deleted by the next. All names of
 * a job count as one, because its tombstones are deleted together.
 */
public final class NamesInUse {

  /** The journal whose last record is the question. It exists only while a cleanup is asking. */
  public static final JournalName QUESTION = Space.of("cleanups").journal("question");

  /** The number of bits that fit into one note. */
  private static final int BITS = 896;

  /** Keeps the false positives below one in 500. */
  private static final int NAMES_PER_PART = 48;

  private static final int MOST_PARTS = 128;
  private static final int HASHES = 4;

  private final String question;
  private final List<Part> parts;

  private NamesInUse(String question, List<Part> parts) {
    this.question = question;
    this.parts = parts;
  }

  /** Returns the ID of the question that a cleanup is asking, if there is one. */
  public static Optional<String> question(JournalStore store) {
    Optional<Journal> found = store.open(QUESTION);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    try (Journal journal = found.get()) {
      List<byte[]> lines = ActivityJournals.readOn(journal);
      return lines.isEmpty() ? Optional.empty() : NamesInUseCodec.decodeQuestion(lines.getLast());
    }
  }

  /** Returns the answer of a session that holds the given names. */
  public static NamesInUse of(String question, Collection<JournalName> held) {
    int count = Math.min(MOST_PARTS, 1 + held.size() / NAMES_PER_PART);
    NamesInUse answer =
        new NamesInUse(
            question,
            IntStream.range(0, count)
                .mapToObj(i -> new Part(question, i, count, new BitSet()))
                .toList());
    for (JournalName name : held) {
      UUID hash = answer.hash(name);
      positions(hash).forEach(answer.bits(hash)::set);
    }
    return answer;
  }

  /** Returns the answer to a question in a session's notes; empty unless all of it is there. */
  public static Optional<NamesInUse> in(List<byte[]> notes, String question) {
    SortedMap<Long, Part> found = new TreeMap<>();
    for (byte[] note : notes) {
      NamesInUseCodec.decode(note)
          .filter(it -> it.question().equals(question))
          .ifPresent(it -> found.put(it.index(), it));
    }
    boolean whole =
        !found.isEmpty() && found.values().stream().allMatch(it -> it.count() == found.size());
    return whole
        ? Optional.of(new NamesInUse(question, List.copyOf(found.values())))
        : Optional.empty();
  }

  public List<byte[]> notes() {
    return parts.stream().map(NamesInUseCodec::encode).toList();
  }

  /** Returns false only if the session does not hold the name. */
  public boolean mayHold(JournalName name) {
    UUID hash = hash(name);
    return positions(hash).allMatch(bits(hash)::get);
  }

  private UUID hash(JournalName name) {
    Space space = name.space();
    String run = space.run().orElse("");
    String key = space.inJob() ? run : space.kind() + " " + run + " " + name.id();
    return UUID.nameUUIDFromBytes((question + " " + key).getBytes(StandardCharsets.UTF_8));
  }

  private BitSet bits(UUID hash) {
    return parts.get((int) (hash.getMostSignificantBits() >>> 48) % parts.size()).bits();
  }

  private static IntStream positions(UUID hash) {
    return IntStream.range(0, HASHES)
        .map(i -> (int) ((hash.getLeastSignificantBits() >>> (16 * i)) & 0xffff) % BITS);
  }
}
