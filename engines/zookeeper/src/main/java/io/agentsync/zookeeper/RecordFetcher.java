package io.agentsync.zookeeper;

import io.agentsync.model.StoreUnreachableException;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;

/**
 * Fetches the record znodes of one or more journals on demand, in portions of a bounded size. A
 * large response would hold up all other calls on the connection, and the ZooKeeper client drops a
 * connection on which one response takes two thirds of the session timeout.
 *
 * <p>A multi-read cannot limit its response, and asking for a size costs one request per znode. The
 * fetcher therefore measures a sample first, and measures every znode only if it finds a large one.
 */
final class RecordFetcher {

  /** Takes 0.4 s at 10 Mbit/s. */
  static final int PORTION_BYTES = 512 * 1024;

  /** A portion holds about this many typical records. */
  private static final int MAX_PORTION_ZNODES = 2048;

  /** Even if these all have the maximum size, they arrive within a second at 10 Mbit/s. */
  static final int MAX_UNMEASURED = 4;

  /** Usually finds large znodes if they make up a tenth of a portion. */
  private static final int SAMPLES = 24;

  /** Steps of this fraction spread samples evenly, without following any pattern in the records. */
  private static final double GOLDEN_RATIO = 0.6180339887;

  /** A sample up to this size is assumed to be typical of its neighbors. */
  private static final int SMALL_BYTES = 8 * 1024;

  /** Limits the requests that are wasted if the caller stops reading. */
  private static final int MAX_MEASURED = 128;

  /** The znodes of one journal that the fetcher numbers from {@code index} on. */
  private record Range(String journal, int first, int index) {}

  private final EnsembleClient client;
  private final NavigableMap<Integer, Range> ranges = new TreeMap<>();
  private final NavigableMap<Integer, Integer> sizes = new TreeMap<>();
  private final NavigableMap<Integer, Optional<Znode>> fetched = new TreeMap<>();
  private boolean measureAll;

  /** Whether the last portion had a large znode. */
  private boolean foundLarge;

  private int count;

  /**
   * Starts without any znodes.
   *
   * @param measureAll whether large znodes are likely, so that a sample is not enough
   */
  RecordFetcher(EnsembleClient client, boolean measureAll) {
    this.client = client;
    this.measureAll = measureAll;
  }

  /** Adds the znodes of a journal with numbers in a range, and returns the index of the first. */
  int add(String journal, int from, int to) {
    int index = count;
    ranges.put(index, new Range(journal, from, index));
    count += Math.max(0, to - from);
    return index;
  }

  /**
   * Returns at least one of the znodes with indexes in a range, starting with the first. An element
   * is empty if its znode does not exist.
   */
  List<Optional<Znode>> take(int from, int to) {
    if (!fetched.containsKey(from)) {
      fetch(from);
    }
    List<Optional<Znode>> taken = new ArrayList<>();
    for (int index = from; index < to && fetched.containsKey(index); index++) {
      taken.add(fetched.remove(index));
    }
    return taken;
  }

  /** Frees the znodes before an index, which the caller has skipped. */
  void discardBefore(int index) {
    fetched.headMap(index).clear();
    sizes.headMap(index).clear();
  }

  private void fetch(int from) {
    int limit = Objects.requireNonNullElse(fetched.ceilingKey(from), count);
    int to = endOfPortion(from, Math.min(limit, from + MAX_PORTION_ZNODES));
    ReadBatch batch = new ReadBatch(client);
    List<String> paths = IntStream.range(from, to).mapToObj(this::path).toList();
    paths.forEach(batch::addData);
    try {
      batch.sendForRecords();
    } catch (StoreUnreachableException e) {
      if (sizes.subMap(from, to).size() == to - from) {
        throw e;
      }
      // The portion may have been much larger than its sample suggested.
      measureAll = true;
      fetch(from);
      return;
    }
    for (int index = from; index < to; index++) {
      fetched.put(index, batch.data(paths.get(index - from)));
    }
    foundLarge =
        fetched.subMap(from, to).values().stream()
            .flatMap(Optional::stream)
            .anyMatch(znode -> isLarge(znode.data()));
  }

  static boolean isLarge(byte[] data) {
    return data.length > SMALL_BYTES;
  }

  private int endOfPortion(int from, int limit) {
    boolean mayGuess = !measureAll && !foundLarge;
    if (mayGuess && limit - from <= MAX_UNMEASURED) {
      return limit;
    }
    if (mayGuess && limit - from > SAMPLES) {
      measure(IntStream.range(0, SAMPLES).map(i -> from + spread(i, limit - from)));
      int largest = sizes.subMap(from, limit).values().stream().reduce(1, Math::max);
      if (largest <= SMALL_BYTES) {
        return Math.min(limit, from + PORTION_BYTES / largest);
      }
    }
    return endOfMeasuredPortion(from, Math.min(limit, from + MAX_MEASURED));
  }

  private static int spread(int sample, int length) {
    return length - 1 - (int) (((sample * GOLDEN_RATIO) % 1) * length);
  }

  private int endOfMeasuredPortion(int from, int limit) {
    long bytes = 0;
    for (int index = from; index < limit; index++) {
      if (!sizes.containsKey(index)) {
        measure(IntStream.range(index, limit));
      }
      bytes += sizes.getOrDefault(index, 0);
      if (bytes > PORTION_BYTES && index > from) {
        return index;
      }
    }
    return limit;
  }

  private void measure(IntStream wanted) {
    List<Integer> indexes = wanted.filter(index -> !sizes.containsKey(index)).boxed().toList();
    if (indexes.isEmpty()) {
      return;
    }
    List<ZnodeRequest<Integer>> requests =
        indexes.stream().map(index -> ZnodeRequest.size(path(index))).toList();
    try {
      List<Integer> found = client.call(client.pipeline(requests));
      for (int i = 0; i < indexes.size(); i++) {
        sizes.put(indexes.get(i), found.get(i));
      }
    } catch (KeeperException e) {
      throw client.failure(path(indexes.get(0)), e);
    }
  }

  private String path(int index) {
    Map.Entry<Integer, Range> entry = Objects.requireNonNull(ranges.floorEntry(index));
    Range range = entry.getValue();
    return range.journal() + "/" + ZnodePaths.record(range.first() + index - range.index());
  }
}
