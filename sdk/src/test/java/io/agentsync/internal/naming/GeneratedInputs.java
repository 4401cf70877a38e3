package io.agentsync.internal.naming;

import java.io.File;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates inputs of the supported types. The choices are few, so that many inputs are alike. */
final class GeneratedInputs {

  /** An input, with a description that is equal only for interchangeable inputs. */
  record Sample(Object input, String meaning) {}

  record Pair(Object left, Object right) {}

  /** Has an identity hash code, so the order of a set of these differs from JVM to JVM. */
  static final class Vertex {
    final int label;
    final Set<Vertex> neighbors = new HashSet<>();

    Vertex(int label) {
      this.label = label;
    }
  }

  private static final List<String> TEXTS = List.of("", "a", "b", "1", "null", "é", "\ud83d");
  private static final List<String> FILES =
      List.of("a", "a+b", "a%20b", "%E6%8A%A5", "%E5%90%88", "%C3%A9", "%E9", "%E8", "%EF%BF%BD");

  private final Random random;

  private GeneratedInputs(long seed) {
    this.random = new Random(seed);
  }

  static List<Sample> of(long seed, int count) {
    GeneratedInputs inputs = new GeneratedInputs(seed);
    return IntStream.range(0, count).mapToObj(i -> inputs.any(i % 4)).toList();
  }

  private Sample any(int depth) {
    return depth == 0 ? leaf() : container(depth - 1);
  }

  @SuppressWarnings("JavaUtilDate")
  private Sample leaf() {
    int n = random.nextInt(3);
    int m = random.nextInt(3);
    int kind = random.nextInt(26);
    Function<Object, Sample> byN = it -> new Sample(it, kind + ":" + n);
    Function<Object, Sample> byBoth = it -> new Sample(it, kind + ":" + n + ":" + m);
    long bits = random.nextLong();
    return switch (kind) {
      case 0 -> byN.apply(n);
      case 1 -> byN.apply((long) n);
      case 2 -> byN.apply((char) ('0' + n));
      case 3 -> byBoth.apply(BigDecimal.valueOf(n, m));
      case 4 -> byN.apply(new UUID(0, n));
      case 5 -> byN.apply(DayOfWeek.of(n + 1));
      case 6 -> byN.apply(Instant.ofEpochMilli(n));
      case 7 -> byBoth.apply(Duration.ofSeconds(n, m));
      case 8 -> byN.apply(LocalDate.ofEpochDay(n));
      case 9 -> byN.apply(new Date(n));
      case 10 -> byN.apply(new java.sql.Date(n));
      case 11 -> byBoth.apply(Timestamp.from(Instant.ofEpochSecond(n, m)));
      case 12 -> byBoth.apply(Pattern.compile("a(?i)" + n, m));
      case 13 -> byBoth.apply(ByteBuffer.wrap(new byte[] {(byte) n, 0}).position(m));
      case 14 -> byBoth.apply(new byte[] {(byte) n, (byte) -m});
      case 15 -> byBoth.apply(new int[][] {new int[n], new int[m]});
      case 16 -> byN.apply(new File("file" + n));
      case 17 -> byN.apply(BitSet.valueOf(new long[] {n}));
      case 18 -> byN.apply(Locale.forLanguageTag(List.of("und", "und-Latn", "de").get(n)));
      case 19 -> byBoth.apply(properties(n, m));
      case 20 -> printed(Double.longBitsToDouble(bits), it -> it);
      case 21 -> printed(Float.intBitsToFloat((int) bits), it -> new float[] {(float) (double) it});
      case 22 -> printed(Double.parseDouble(random.nextInt(10) + "e23"), OptionalDouble::of);
      case 23 -> path(pick(FILES) + "/" + pick(FILES), n == 0);
      case 24 -> graph(2 + random.nextInt(7));
      default -> {
        String text = pick(TEXTS);
        yield new Sample(text, "'" + text + "'");
      }
    };
  }

  private static Sample printed(double number, Function<Double, Object> wrap) {
    Object input = wrap.apply(number);
    return new Sample(input, input.getClass().getSimpleName() + Double.toHexString(number));
  }

  private static Properties properties(int own, int inherited) {
    Properties defaults = new Properties();
    if (inherited > 0) {
      defaults.setProperty("model", "m" + inherited);
    }
    Properties properties = new Properties(defaults);
    properties.setProperty("topic", "t" + own);
    return properties;
  }

  /** A URI can name any bytes, in any locale. */
  private static Sample path(String escaped, boolean absolute) {
    Path path = Path.of(URI.create("file:///" + escaped));
    return new Sample(absolute ? path : path.subpath(0, 2), "path " + absolute + escaped);
  }

  /** A ring with random chords. */
  private Sample graph(int size) {
    List<Vertex> all = IntStream.range(0, size).mapToObj(Vertex::new).toList();
    StringBuilder meaning = new StringBuilder("graph ");
    for (int from = 0; from < size; from++) {
      for (int to = 0; to < size; to++) {
        boolean linked = to == (from + 1) % size || random.nextInt(4) > 0;
        if (linked) {
          all.get(from).neighbors.add(all.get(to));
        }
        meaning.append(linked ? 'x' : '-');
      }
    }
    return new Sample(all.get(0), meaning.toString());
  }

  private Sample container(int depth) {
    List<Sample> items = IntStream.range(0, random.nextInt(4)).mapToObj(i -> any(depth)).toList();
    List<Object> values = items.stream().map(Sample::input).toList();
    String inOrder = items.stream().map(Sample::meaning).collect(Collectors.joining(",", "(", ")"));
    List<String> keys = new ArrayList<>(List.of("Aa", "BB", "c"));
    Collections.shuffle(keys, random);
    Map<String, Object> map = new LinkedHashMap<>();
    Map<String, String> meanings = new TreeMap<>();
    for (Sample item : items) {
      meanings.put(keys.get(map.size()), item.meaning());
      map.put(keys.get(map.size()), item.input());
    }
    // A view of a map with one entry has only one order, and so equals a map with any order.
    String ordered = "map" + meanings + (map.size() > 1 ? map.keySet() : "");
    String set = "set" + meanings.keySet();
    return switch (random.nextInt(14)) {
      case 0 -> new Sample(values, "list" + inOrder);
      case 1 -> new Sample(new ArrayList<>(values), "list" + inOrder);
      case 2 -> new Sample(values.toArray(), "array" + inOrder);
      case 3 -> new Sample(map, ordered);
      case 4 -> new Sample(Collections.unmodifiableMap(map), ordered);
      case 5 -> new Sample(new HashMap<>(map), "map" + meanings);
      case 6 -> new Sample(Map.copyOf(map), "map" + meanings);
      case 7 -> new Sample(Collections.unmodifiableMap(Map.copyOf(map)), "map" + meanings);
      case 8 -> new Sample(Map.copyOf(map).keySet(), set);
      case 9 -> new Sample(Collections.synchronizedSet(Set.copyOf(map.keySet())), set);
      case 10 ->
          new Sample(new LinkedHashSet<>(map.keySet()), set + (map.size() > 1 ? map.keySet() : ""));
      case 11 -> {
        Sample content = any(depth);
        yield new Sample(Optional.of(content.input()), "optional(" + content.meaning() + ")");
      }
      case 12 -> new Sample(Arrays.asList(null, values), "list(null,list" + inOrder + ")");
      default -> {
        Sample left = any(depth);
        yield new Sample(new Pair(left.input(), values), "pair(" + left.meaning() + inOrder + ")");
      }
    };
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
