package io.agentsync.internal.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.rules.Sightings.Sighting;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.inspect.KnownSyncPoints.Known;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.zip.CRC32;

/**
 * Saves completed sync points, so that the next process need not read their journals.
 *
 * @param store the location of the store
 */
record SavedSyncPoints(
    String store, Function<String, byte[]> load, BiConsumer<String, byte[]> save) {

  /** The number of names that all stores share, so that they never pile up. */
  private static final int NAMES = 64;

  /** Returns what the content begins with: a number that changes with the fields, and the space. */
  private String title(Space space) {
    return "2 " + space.in(store) + " " + space.kind();
  }

  private String name(Space space) {
    return "store-" + Math.floorMod(title(space).hashCode(), NAMES);
  }

  /** Returns what was saved; nothing if it is damaged or of another store. */
  List<Known> read(Space space) {
    List<Known> points = new ArrayList<>();
    byte[] content = load.apply(name(space));
    try {
      int end = content.length - Long.BYTES;
      ByteBuffer in = ByteBuffer.wrap(content, 0, end);
      if (ByteBuffer.wrap(content).getLong(end) != checksum(content, end)
          || !text(in).equals(title(space))) {
        return List.of();
      }
      Set<String> agents = Set.of();
      while (in.hasRemaining()) {
        long version = in.getLong();
        String id = text(in);
        String others = text(in);
        if (!others.isEmpty()) {
          agents = Names.sorted(List.of(others.split(" ")));
        }
        Map<String, Sighting> seen = new HashMap<>();
        for (String agent : agents) {
          seen.put(agent, new Sighting(id, SyncSpaces.scopeOf(space), time(in), Optional.empty()));
        }
        SyncStatus status =
            new SyncStatus(
                id,
                space.run(),
                SyncState.COMPLETED,
                in.getLong(),
                agents,
                agents,
                Set.of(),
                Set.of(),
                Optional.of(time(in)),
                Optional.of(time(in)),
                Optional.empty(),
                Optional.of(SyncOutcome.COMPLETED),
                Duration.ofMillis(in.getLong()),
                Duration.ofNanos(in.getLong()),
                Optional.empty(),
                Optional.empty());
        points.add(
            new Known(
                version,
                new Subject(
                    space.journal(id),
                    status,
                    Optional.empty(),
                    TrackRecord.NONE,
                    Map.copyOf(seen),
                    List.of(),
                    List.of())));
      }
      return points;
    } catch (RuntimeException e) {
      return List.of();
    }
  }

  private static String text(ByteBuffer in) {
    byte[] text = new byte[in.getInt()];
    in.get(text);
    return new String(text, UTF_8);
  }

  private static void write(String text, DataOutputStream out) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static long checksum(byte[] content, int end) {
    CRC32 sum = new CRC32();
    sum.update(content, 0, end);
    return sum.getValue();
  }

  private static Instant time(ByteBuffer in) {
    return Instant.ofEpochMilli(in.getLong());
  }

  /** Saves the sync points that fit. */
  void replace(Space space, List<Known> points) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(content);
    try {
      write(title(space), out);
      Set<String> agents = Set.of();
      for (Known point : points) {
        if (fits(point.subject())) {
          SyncStatus status = point.subject().status();
          out.writeLong(point.version());
          write(status.syncId(), out);
          // Most sync points have the same agents as the one before.
          write(status.arrived().equals(agents) ? "" : String.join(" ", status.arrived()), out);
          agents = status.arrived();
          for (String agent : status.arrived()) {
            Sighting seen = Objects.requireNonNull(point.subject().seen().get(agent));
            out.writeLong(seen.at().toEpochMilli());
          }
          out.writeLong(status.generation());
          out.writeLong(status.startedAt().orElseThrow().toEpochMilli());
          out.writeLong(status.endedAt().orElseThrow().toEpochMilli());
          out.writeLong(status.timeout().toMillis());
          out.writeLong(status.waited().toNanos());
        }
      }
      out.writeLong(checksum(content.toByteArray(), content.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    save.accept(name(space), content.toByteArray());
  }

  /** Returns whether a sync point has completed, and with nothing that the file does not keep. */
  static boolean fits(Subject subject) {
    SyncStatus status = subject.status();
    return status.state() == SyncState.COMPLETED
        && subject.newest().flatMap(Generation::asGather).isEmpty()
        && status.arrived().equals(status.required())
        && status.arrived().equals(subject.seen().keySet())
        && status.excused().isEmpty()
        && subject.past().leftOut().isEmpty()
        && status.deadline().isEmpty()
        && status.reason().isEmpty()
        && status.actor().isEmpty()
        && subject.problems().isEmpty()
        && subject.torn().isEmpty();
  }
}
