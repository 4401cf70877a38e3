package io.agentsync.use;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.model.Check;
import io.agentsync.model.Gathered;
import io.agentsync.model.report.JobSummary;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Leaves two jobs half finished inside {@code resume}, and finishes them in a later process. This
 * file needs only the library, so that it runs by itself with a release or in an engine's module.
 *
 * <p>The recorded workers are named after the inputs below, including the names of their classes
 * and fields. Changing an input therefore looks like a change of the digest.
 */
@SuppressWarnings("unused") // Only the digest reads the inputs' fields.
final class SampleResumedJobs {

  enum Depth {
    BRIEF,
    FULL {
      @Override
      public String toString() {
        return "in full";
      }
    }
  }

  record Source(String site, LocalDate since) {}

  record Topic(String title, int pages, Depth depth, List<Source> sources, Object note) {}

  static class Document {
    private static final String NOT_PART_OF_THE_INPUT = UUID.randomUUID().toString();

    private final String title = "solar";
    private final long id = 7;
  }

  static final class Draft extends Document {
    private final String title = "a draft about solar";
    private final transient String language = "en";
  }

  static final class Tags extends ArrayList<String> {
    private final String owner = "editor";
  }

  static final class Settings extends HashMap<String, Integer> {
    private final String profile = "fast";
  }

  static final class Pages extends AbstractList<Integer> {
    private final int count = 3;
    private final transient Object cache = new Object();

    @Override
    public Integer get(int index) {
      return index + 1;
    }

    @Override
    public int size() {
      return count;
    }
  }

  static final class Node {
    private final String name;
    private final List<Node> links = new ArrayList<>();

    Node(String name) {
      this.name = name;
    }

    Node to(Node... others) {
      links.addAll(List.of(others));
      return this;
    }
  }

  /** Its key is all that the next run has in common with this one. */
  record Request(Object key, UUID attempt) {}

  record Finding(String about, String foundBy) {}

  private static final String DIES_IN_A_FAN_OUT = "dies-in-a-fan-out";
  private static final String DIES_IN_A_STEP = "dies-in-a-step";
  private static final String IN_FLIGHT = "in flight";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final boolean filling;
  private final Map<String, Object> inputs = inputs();
  private final Collection<String> calls = new ConcurrentLinkedQueue<>();
  private final List<String> facts = new ArrayList<>();

  /** Counts the results of the last fan-out, and the two calls that never return. */
  private final CountDownLatch halfway = new CountDownLatch(inputs.size() + 1);

  private SampleResumedJobs(boolean filling) throws IOException {
    this.filling = filling;
  }

  /** Takes {@code fill STORE} or {@code describe STORE FILE}. Describing changes the store. */
  public static void main(String[] arguments) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(arguments[1])) {
      if (arguments[0].equals("fill")) {
        new SampleResumedJobs(true).fill(sync);
        // Like SIGKILL, this runs no shutdown hook and closes nothing.
        Runtime.getRuntime().halt(0);
      }
      Files.write(Path.of(arguments[2]), describeAndContinue(sync));
    }
  }

  /** Finishes both jobs, and returns their results and the calls that were made, one to a line. */
  static List<String> describeAndContinue(AgentSynchronizer sync) throws Exception {
    return new SampleResumedJobs(false).finish(sync);
  }

  private void fill(AgentSynchronizer sync) throws InterruptedException {
    // Each change of the result's type moves the worker to the name of a successor.
    for (Object outdated : List.of("text", 1)) {
      try (SyncJob job = sync.job(DIES_IN_A_STEP)) {
        job.resume(lead -> outline(job, outdated.getClass(), outdated));
      }
    }
    for (String id : List.of(DIES_IN_A_STEP, DIES_IN_A_FAN_OUT)) {
      new Thread(
              () -> {
                try {
                  resume(sync, id);
                } catch (InterruptedException e) {
                  throw new IllegalStateException(e);
                }
              })
          .start();
    }
    halfway.await();
  }

  private List<String> finish(AgentSynchronizer sync) throws InterruptedException {
    for (String id : List.of(DIES_IN_A_STEP, DIES_IN_A_FAN_OUT)) {
      resume(sync, id);
      facts.add("%s called: %s".formatted(id, calls.stream().sorted().toList()));
      calls.clear();
      for (JobSummary job :
          InternalAccess.admin(sync).reports().jobs().since(Instant.EPOCH).jobs()) {
        if (job.id().equals(id)) {
          facts.add("%s is %s".formatted(id, job.outcome().name()));
        }
      }
    }
    facts.add(
        "problems: "
            + sync.checkUp().stream().filter(it -> it.grade() == Check.Grade.PROBLEM).toList());
    return facts;
  }

  private void resume(AgentSynchronizer sync, String id) throws InterruptedException {
    try (SyncJob job = sync.job(id)) {
      job.resume(lead -> id.equals(DIES_IN_A_STEP) ? write(job) : research(job));
    }
  }

  private Finding write(SyncJob job) throws InterruptedException {
    note(step(job, "plan", inputs.get("record")));
    note(step(job, "no-input", null));
    for (Map.Entry<String, Object> path : localPaths().entrySet()) {
      step(job, path.getKey(), path.getValue());
    }
    note(outline(job, Finding.class, null));

    List<Request> requests =
        List.of("solar", 42L, new Source("example.org", LocalDate.EPOCH), "solar").stream()
            .map(key -> new Request(key, UUID.randomUUID()))
            .toList();
    note(
        job.fanOut("keyed", requests, Finding.class, (me, it) -> call("key " + it.key()))
            .keyedBy(Request::key));
    note(
        job.fanOut(
                "partial",
                List.of("succeeded", "failed"),
                Finding.class,
                (me, word) -> {
                  if (filling && word.equals("failed")) {
                    throw new IOException("no sources");
                  }
                  return call(word);
                })
            .atLeast(1));

    return note(job.step("summary", "all", Finding.class, TIMEOUT, (me, all) -> call(IN_FLIGHT)));
  }

  private Finding research(SyncJob job) throws InterruptedException {
    IdentityHashMap<Object, String> kinds = new IdentityHashMap<>();
    inputs.forEach((kind, input) -> kinds.putIfAbsent(input, kind));
    note(
        job.fanOut("findings", inputs.values(), Finding.class, (me, it) -> call(kinds.get(it)))
            .onResultAt((index, finding) -> halfway.countDown()));
    return note(step(job, "not-started", "report"));
  }

  private <T> T outline(SyncJob job, Class<T> type, Object outdated) throws InterruptedException {
    return job.step(
        "outline",
        "solar",
        type,
        TIMEOUT,
        (me, topic) -> type.cast(outdated == null ? call("successor") : outdated));
  }

  private Finding step(SyncJob job, String id, Object input) throws InterruptedException {
    return job.step(id, input, Finding.class, TIMEOUT, (me, any) -> call(id));
  }

  /** Stands for the expensive work. */
  private Finding call(String about) throws InterruptedException {
    if (filling && about.equals(IN_FLIGHT)) {
      halfway.countDown();
      new CountDownLatch(1).await();
    }
    calls.add(about);
    return new Finding(about, filling ? "the release" : "today");
  }

  private Finding note(Finding finding) {
    if (!filling) {
      facts.add("step: " + finding);
    }
    return finding;
  }

  private void note(FanOut<?, Finding> fanOut) throws InterruptedException {
    Gathered<Finding> found = fanOut.within(TIMEOUT).await();
    for (int i = 0; !filling && i < found.workers().size(); i++) {
      facts.add(found.workers().get(i) + ": " + found.value(i).orElse(null));
    }
  }

  /** Returns the recorded paths that this system and this locale can spell. */
  private static Map<String, Object> localPaths() {
    Map<String, Object> paths = new LinkedHashMap<>();
    if (File.separatorChar == '/') {
      paths.put("relative-path", Path.of("docs/../my notes.txt"));
      paths.put("absolute-path", Path.of("/srv/docs/solar.txt"));
      paths.put("absolute-file", new File("/srv/docs/solar.txt"));
      try {
        paths.put("non-ascii-path", Path.of("docs/太阳能.txt"));
        paths.put("non-ascii-file", new File("docs/太阳能.txt"));
      } catch (InvalidPathException notInThisLocale) {
        return paths;
      }
    }
    return paths;
  }

  /** Returns an input of each kind that has the same digest in every JVM, by its description. */
  private static Map<String, Object> inputs() throws IOException {
    Map<String, Object> inputs = new LinkedHashMap<>();
    addValues(inputs);
    addArrays(inputs);
    addCollections(inputs);
    addViews(inputs);
    addObjects(inputs);
    inputs.put(IN_FLIGHT, "tides");
    return inputs;
  }

  @SuppressWarnings({"JavaUtilDate", "JdkObsolete", "UnnecessaryStringBuilder"})
  private static void addValues(Map<String, Object> inputs) throws IOException {
    inputs.put("null", null);
    inputs.put("string", "grüße €");
    inputs.put("duplicate", inputs.get("string"));
    inputs.put("long string", "A question that is much longer than the label of a worker");
    inputs.put("odd strings", List.of("", "\ud800", "\ufffd?", "\0\n"));
    inputs.put(
        "other character sequences",
        List.of(new StringBuilder("a"), new StringBuffer("b"), CharBuffer.wrap("c")));
    inputs.put("Integer", 42);
    inputs.put("Long", 42L);
    inputs.put("other primitives", List.of((byte) 1, (short) 1, 1.5f, -0.0, Double.NaN, true, 'ü'));
    inputs.put("big numbers", List.of(BigInteger.TEN.pow(30), new BigDecimal("19.90")));
    inputs.put("atomic numbers", List.of(new AtomicInteger(1), new AtomicLong(2)));
    inputs.put("UUID", new UUID(1, 2));
    inputs.put("URI", URI.create("https://example.org/a%20b?q=1#top"));
    inputs.put("URL", URI.create("file:/srv/docs/solar.txt").toURL());
    inputs.put("File", new File("solar.txt"));
    inputs.put("Path", Path.of("solar.txt"));
    inputs.put(
        "Path of another file system",
        FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base/java/lang"));
    inputs.put("Locale", List.of(Locale.GERMANY, Locale.forLanguageTag("zh-Hant-TW")));
    inputs.put("Currency", Currency.getInstance("EUR"));
    inputs.put("Class", List.of(String.class, Topic.class, int[].class));
    inputs.put("Charset", StandardCharsets.UTF_8);
    InetAddress address = InetAddress.getByAddress("example.org", new byte[] {127, 0, 0, 1});
    inputs.put("InetAddress", address);
    inputs.put(
        "InetSocketAddress",
        List.of(
            new InetSocketAddress(address, 443),
            InetSocketAddress.createUnresolved("example.org", 443)));
    inputs.put("Optional", List.of(Optional.of("urgent"), Optional.empty()));
    inputs.put(
        "primitive optionals",
        List.of(OptionalInt.of(1), OptionalLong.empty(), OptionalDouble.of(0.5)));
    inputs.put("enum", Depth.BRIEF);
    inputs.put("other enums", List.of(Depth.FULL, DayOfWeek.MONDAY));
    ZonedDateTime time = ZonedDateTime.parse("2020-02-29T12:30:15.123456789+01:00[Europe/Berlin]");
    inputs.put(
        "java.time",
        List.of(
            time,
            time.toInstant(),
            time.toLocalDate(),
            time.toLocalTime(),
            time.toLocalDateTime(),
            time.toOffsetDateTime(),
            time.toOffsetDateTime().toOffsetTime(),
            time.getZone(),
            time.getOffset(),
            Year.from(time),
            YearMonth.from(time),
            MonthDay.from(time),
            Duration.ofMillis(1500),
            Period.of(1, 2, 3),
            Clock.fixed(time.toInstant(), time.getZone())));
    inputs.put("Date", Date.from(time.toInstant()));
  }

  private static void addArrays(Map<String, Object> inputs) {
    inputs.put("byte array", new byte[] {0, -1, 127});
    inputs.put(
        "other primitive arrays",
        List.of(
            new boolean[] {true, false},
            new char[] {'a', 'ü'},
            new short[] {1},
            new int[0],
            new long[] {Long.MIN_VALUE},
            new float[] {0.25f, -1},
            new double[] {0.5, Double.NaN}));
    inputs.put("long array", IntStream.range(0, 20_000).asDoubleStream().toArray());
    inputs.put("object array", new Object[] {new String[] {"a", null}, new int[][] {{1}, {2, 3}}});
  }

  @SuppressWarnings({"JdkObsolete", "IdentityHashMapUsage"})
  private static void addCollections(Map<String, Object> inputs) {
    inputs.put("lists", List.of(List.of(), Arrays.asList("a", null), new ArrayList<>(words())));
    inputs.put("queue", new ArrayDeque<>(words()));
    inputs.put("Set.of", Set.copyOf(words()));
    inputs.put("Map.of", Map.copyOf(counts()));
    inputs.put("HashSet", new HashSet<>(words()));
    inputs.put("HashMap", new HashMap<>(counts()));
    inputs.put("Hashtable", new Hashtable<>(counts()));
    inputs.put("IdentityHashMap", new IdentityHashMap<>(counts()));
    inputs.put("WeakHashMap", new WeakHashMap<>(counts()));
    inputs.put("ConcurrentHashMap", new ConcurrentHashMap<>(counts()));
    Properties properties = new Properties();
    properties.setProperty("model", "small");
    properties.setProperty("language", "en");
    inputs.put("Properties", properties);
    inputs.put("LinkedHashSet", words());
    inputs.put("LinkedHashMap", counts());
    inputs.put("TreeSet", new TreeSet<>(words()));
    Map<String, Integer> reversed = new TreeMap<>(Comparator.reverseOrder());
    reversed.putAll(counts());
    inputs.put("TreeMap", reversed);
    inputs.put("EnumSet", EnumSet.allOf(Depth.class));
    inputs.put("EnumMap", new EnumMap<>(Map.of(Depth.BRIEF, 1, Depth.FULL, 9)));
    inputs.put(
        "empty and singleton collections",
        List.of(
            Collections.emptySet(),
            Collections.emptyMap(),
            Collections.singleton("a"),
            Collections.singletonMap("a", 1)));
    inputs.put("entries", List.of(Map.entry("a", 1), new AbstractMap.SimpleEntry<>("b", null)));
  }

  private static void addViews(Map<String, Object> inputs) {
    inputs.put(
        "read-only lists",
        List.of(
            Collections.unmodifiableList(new ArrayList<>(words())),
            Collections.unmodifiableCollection(words())));
    inputs.put("read-only LinkedHashSet", Collections.unmodifiableSet(words()));
    inputs.put("read-only LinkedHashMap", Collections.unmodifiableMap(counts()));
    inputs.put("read-only TreeMap", Collections.unmodifiableSortedMap(new TreeMap<>(counts())));
    inputs.put("synchronized LinkedHashMap", Collections.synchronizedMap(counts()));
    // These views count as ordered, and their order is the same in every JVM.
    inputs.put("read-only HashSet", Collections.unmodifiableSet(new HashSet<>(words())));
    inputs.put("read-only HashMap", Collections.unmodifiableMap(new HashMap<>(counts())));
    inputs.put("read-only Map.of with one entry", Collections.unmodifiableMap(Map.of("a", 1)));
    for (Map<String, Integer> map : List.of(counts(), new HashMap<>(counts()))) {
      inputs.put(
          "views of a " + map.getClass().getSimpleName(),
          List.of(map.keySet(), map.values(), map.entrySet()));
    }
  }

  private static void addObjects(Map<String, Object> inputs) {
    Source source = new Source("example.org", LocalDate.of(2020, 2, 29));
    inputs.put("record", new Topic("solar", 5, Depth.FULL, List.of(source), null));
    inputs.put("shared reference", new Topic("wind", 1, null, List.of(source, source), source));
    inputs.put("superclass and transient field", new Draft());
    Tags tags = new Tags();
    tags.addAll(words());
    inputs.put("subclass of ArrayList", tags);
    Settings settings = new Settings();
    settings.putAll(counts());
    inputs.put("subclass of HashMap", settings);
    inputs.put("own list with a transient field", new Pages());

    Node root = new Node("root");
    inputs.put("cycle", root.to(root, new Node("child").to(root)));
    // The digest of a cycle depends on the depth at which it is reached.
    Node ring = new Node("ring");
    ring.to(new Node("link").to(ring));
    inputs.put("cycle at two depths", new Node("top").to(ring, new Node("middle").to(ring)));
    Node left = new Node("left");
    Node right = new Node("right").to(left);
    inputs.put("cycle with two entrances", List.of(left.to(right), right));
    Object nested = "core";
    for (int depth = 0; depth < 60; depth++) {
      nested = List.of(nested);
    }
    inputs.put("deep nesting", nested);
  }

  /** Returns words in an order that is neither alphabetical nor that of their hash codes. */
  private static Set<String> words() {
    return new LinkedHashSet<>(List.of("wind", "solar", "tides", "coal"));
  }

  private static Map<String, Integer> counts() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    words().forEach(word -> counts.put(word, word.length()));
    return counts;
  }
}
