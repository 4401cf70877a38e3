package io.agentsync.internal.naming;

import static java.util.Collections.unmodifiableCollection;
import static java.util.Collections.unmodifiableMap;
import static java.util.Collections.unmodifiableSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.agentsync.internal.naming.GeneratedInputs.Pair;
import io.agentsync.internal.naming.PinnedInputs.Linked;
import jakarta.json.Json;
import java.io.File;
import java.io.StringReader;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InputDigestTest {

  private static final Map<String, Object> PINNED = PinnedInputs.all();

  private static String digest(Object input) throws UnreadableInputException {
    return InputDigest.of(input).text();
  }

  @ParameterizedTest
  @CsvFileSource(resources = "input-digests.txt", delimiter = ' ')
  void aDigestNeverChanges(String input, String digest, String former) throws Exception {
    InputDigest actual = InputDigest.of(PINNED.get(input));

    assertThat(actual.text()).startsWith(digest);
    if (!"-".equals(former)) {
      assertThat(actual.former()).startsWith(former);
    }
  }

  @Test
  void theFormerDigestOfPropertiesIsNotTheOneThatOtherDefaultsShared() throws Exception {
    Properties defaults = new Properties();
    defaults.setProperty("model", "small");
    Object changed = PinnedInputs.clique(7);

    assertThat(InputDigest.of(List.of(changed, new Properties(defaults))).former())
        .isNotEqualTo(InputDigest.of(List.of(changed, new Properties())).former());
  }

  private static Map<String, Integer> inOrder(List<String> keys, Map<String, Integer> map) {
    keys.forEach(key -> map.put(key, (int) key.charAt(0)));
    return map;
  }

  /** Returns a map like many that libraries have: ordered, but with an unordered index. */
  private static Map<String, Integer> custom(List<String> keys) {
    Map<String, Integer> ordered = inOrder(keys, new LinkedHashMap<>());
    Map<String, Integer> index = Map.copyOf(ordered);
    return new AbstractMap<>() {
      @Override
      public Set<Entry<String, Integer>> entrySet() {
        return new CopyOnWriteArraySet<>(ordered.entrySet());
      }

      @Override
      public boolean containsKey(Object key) {
        return index.containsKey(key);
      }
    };
  }

  private static Map<String, Integer> immutable(List<String> keys) {
    return Map.of(
        keys.get(0), (int) keys.get(0).charAt(0), keys.get(1), (int) keys.get(1).charAt(0));
  }

  @SuppressWarnings("JdkObsolete")
  static Stream<Function<List<String>, Object>> unorderedViews() {
    return Stream.of(
        keys -> unmodifiableMap(immutable(keys)),
        keys -> unmodifiableMap(immutable(keys)).keySet(),
        keys -> unmodifiableMap(immutable(keys)).entrySet(),
        keys -> unmodifiableMap(immutable(keys)).values(),
        keys -> immutable(keys).keySet(),
        keys -> immutable(keys).values(),
        keys -> unmodifiableSet(Set.of(keys.get(0), keys.get(1))),
        keys -> unmodifiableCollection(Set.of(keys.get(0), keys.get(1))),
        keys -> Collections.checkedSet(new HashSet<>(keys), String.class),
        keys -> unmodifiableMap(Collections.synchronizedMap(inOrder(keys, new HashMap<>()))),
        keys -> inOrder(keys, new Hashtable<>()).keySet());
  }

  /** The keys have the same hash code, so their order depends on the order of insertion. */
  @ParameterizedTest
  @MethodSource("unorderedViews")
  void theOrderOfAViewOfAnUnorderedCollectionDoesNotCount(Function<List<String>, Object> view)
      throws Exception {
    assertThat(digest(view.apply(List.of("Aa", "BB"))))
        .isEqualTo(digest(view.apply(List.of("BB", "Aa"))));
  }

  static Stream<Function<List<String>, Object>> orderedViews() {
    return Stream.of(
        keys -> unmodifiableMap(inOrder(keys, new LinkedHashMap<>())),
        keys -> unmodifiableMap(inOrder(keys, new LinkedHashMap<>())).entrySet(),
        keys -> unmodifiableSet(new LinkedHashSet<>(keys)),
        keys -> unmodifiableSet(new CopyOnWriteArraySet<>(keys)),
        keys -> unmodifiableCollection(List.copyOf(keys)),
        keys -> unmodifiableMap(custom(keys)),
        keys -> custom(keys).keySet(),
        keys -> custom(keys).values());
  }

  @ParameterizedTest
  @MethodSource("orderedViews")
  void theOrderOfOtherViewsCounts(Function<List<String>, Object> view) throws Exception {
    assertThat(digest(view.apply(List.of("Aa", "BB"))))
        .isNotEqualTo(digest(view.apply(List.of("BB", "Aa"))));
  }

  private static String json(int last) {
    String members =
        IntStream.range(0, 20).mapToObj("\"k%d\":0.5,"::formatted).collect(Collectors.joining());
    return ("{" + members + "\"next\":[").repeat(50) + last + "]}".repeat(50);
  }

  /** Each of these ends in the given number, and is too deep or has too many paths to follow. */
  static Stream<IntFunction<Object>> largeInputs() {
    return Stream.of(
        last -> {
          Object chain = last;
          for (int i = 0; i < 20_000; i++) {
            chain = new Pair(chain, chain);
          }
          return chain;
        },
        last -> {
          Linked clique = PinnedInputs.clique(100);
          clique.links.get(99).links.add(new Linked(last));
          return clique;
        },
        last -> {
          long[] array = new long[1_000_000];
          array[array.length - 1] = last;
          return array;
        },
        last -> Collections.nCopies(20_000, "x".repeat(1_000_000) + last),
        last -> JsonMapper.shared().readTree(json(last)),
        last -> JsonParser.parseString(json(last)),
        last -> Json.createReader(new StringReader(json(last))).read());
  }

  @ParameterizedTest
  @MethodSource("largeInputs")
  @Tag("needs-time")
  void largePlainDataIsReadToItsEnd(IntFunction<Object> input) throws Exception {
    assertThat(digest(input.apply(1)))
        .isEqualTo(digest(input.apply(1)))
        .isNotEqualTo(digest(input.apply(2)));
  }

  @Test
  void readingAGsonTreeDoesNotChangeItsDigest() throws Exception {
    JsonObject tree = JsonParser.parseString("{\"a\":1,\"b\":2}").getAsJsonObject();
    String before = digest(tree);

    assertThat(tree.keySet()).hasSize(2);
    assertThat(digest(tree)).isEqualTo(before);
  }

  @Test
  void aRefusalNamesTheFieldAndItsClass() {
    Object input = new Pair(1, List.of(new Pair(new ReentrantLock(), 2)));

    assertThatThrownBy(() -> digest(input))
        .hasMessageContainingAll("\"right.left\"", "java.util.concurrent.locks.ReentrantLock");
  }

  @Test
  void aRefusalNamesTheLimit() {
    assertThatThrownBy(() -> digest(Collections.nCopies(10_000_001, 1)))
        .hasMessageContaining("10,000,000 values");
  }

  @Test
  void aRefusalNamesTheExceptionOfACollection() {
    List<Integer> list = new ArrayList<>(List.of(1));
    List<Integer> stale = list.subList(0, 1);
    list.add(2);

    assertThatThrownBy(() -> digest(stale)).hasMessageContaining("ConcurrentModificationException");
  }

  @Test
  void aFileWhoseNameCouldNotBeDecodedIsRefused() {
    assertThatThrownBy(() -> digest(new File("\uFFFD\uFFFD.txt"))).hasMessageContaining("locale");
  }
}
