package io.agentsync.internal.naming;

import io.agentsync.internal.naming.GeneratedInputs.Pair;
import java.io.File;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The inputs whose digests are in {@code input-digests.txt}. Class and field names count. */
final class PinnedInputs {

  static final class Linked {
    final int label;
    final transient List<Linked> links = new ArrayList<>();

    Linked(int label) {
      this.label = label;
    }
  }

  private PinnedInputs() {}

  /** Returns one of several objects that all refer to each other. */
  static Linked clique(int size) {
    List<Linked> all = IntStream.range(0, size).mapToObj(Linked::new).toList();
    all.forEach(it -> it.links.addAll(all));
    return all.get(0);
  }

  @SuppressWarnings("JavaUtilDate")
  static Map<String, Object> all() {
    Map<String, Object> inputs = new LinkedHashMap<>();
    inputs.put("text", "Énergie \ud83d");
    inputs.put("numbers", List.of(1, 1L, (short) 1, 0.1, 0.1f, new BigDecimal("1.10"), 'c', true));
    inputs.put("printed", List.of(new UUID(1, 2), URI.create("a:b"), Locale.ROOT, Instant.EPOCH));
    inputs.put("enum", DayOfWeek.MONDAY);
    inputs.put("date", new Date(1));
    inputs.put("bytes", new byte[] {0, -1, 16});
    inputs.put("arrays", new Object[] {new float[] {0.5f}, new long[][] {{1}, {}}, null});
    inputs.put("files", List.of(Path.of("a.txt"), new File("b.txt")));
    inputs.put("chinese-path", Path.of(URI.create("file:///%E6%8A%A5.txt")).getFileName());
    inputs.put("unordered", List.of(Set.of(1, 2), Map.of("a", 1, "b", 2), new HashMap<>()));
    inputs.put("ordered", List.of(new TreeSet<>(Set.of(1, 2)), new TreeMap<>(Map.of(1, 2, 3, 4))));
    inputs.put("view-of-one", Collections.unmodifiableMap(Map.of("a", 1)));
    inputs.put("view-of-ordered", Collections.unmodifiableSet(new TreeSet<>(Set.of(1, 2))));
    inputs.put("hash-map-values", new HashMap<>(Map.of("a", 1, "b", 2)).values());
    inputs.put("wrappers", Arrays.asList(Optional.of(1), Optional.empty(), Map.entry(1, 2), null));
    Properties plain = new Properties(new Properties());
    plain.setProperty("a", "b");
    inputs.put("properties", plain);
    Pair shared = new Pair(1, "a");
    inputs.put("shared", new Pair(shared, shared));
    inputs.put("few-cycles", clique(3));

    inputs.put("many-cycles", clique(7));
    inputs.put("view-of-unordered", Collections.unmodifiableMap(new HashMap<>(Map.of(1, 2, 3, 4))));

    inputs.put("defaults", new Properties(plain));
    inputs.put("long-double", List.of(Double.valueOf("2e23"), Float.valueOf("1.0737418E9")));
    inputs.put("timestamp", Timestamp.from(Instant.ofEpochSecond(1, 2)));
    inputs.put("pattern", Pattern.compile("a+", Pattern.UNICODE_CHARACTER_CLASS));
    inputs.put("byte-buffer", ByteBuffer.wrap(new byte[] {1, 2}));
    inputs.put("long-array", new float[1_000_000]);
    return inputs;
  }
}
