package io.agentsync.results;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.agentsync.results.LossyTypes.Invoice;
import io.agentsync.results.LossyTypes.Rejection;
import io.agentsync.results.LossyTypes.Verdict;
import java.io.IOException;
import java.text.NumberFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;

/** Types that resemble the {@link LossyTypes}, but lose nothing by accident. */
@SuppressWarnings({"UnusedVariable", "UnusedMethod", "FieldCanBeFinal", "serial"})
final class WholeTypes {

  @JsonIgnoreType
  interface Service {}

  static class Client implements Service {}

  @JsonIgnoreProperties("listed")
  static class Omissions {
    private static int instances;
    private transient int cache = 1;
    private int listed = 1;
    @JsonIgnore private int ignored = 1;
    private int hidden = 1;
    private Client client = new Client();

    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    private String password = "secret";

    @JsonBackReference private @Nullable Object parent;
    public int sent;

    @JsonIgnore
    public int getHidden() {
      return hidden;
    }
  }

  static class OnlyOmissions {
    @JsonIgnore private int ignored;
  }

  @JsonIncludeProperties("sent")
  static class Selection {
    public int sent;
    private int other;
  }

  record Filtered(@JsonIgnoreProperties("amount") Invoice invoice) {}

  static class Names {
    private boolean isDone = true;
    private String mTitle = "title";
    private String url = "url";
    private int renamed = 1;

    /** Kotlin's field for {@code val lazy by lazy { ... }}. */
    @SuppressWarnings("IdentifierName")
    private final Object lazy$delegate = new Object();

    public boolean isDone() {
      return isDone;
    }

    public void setDone(boolean done) {
      isDone = done;
    }

    public String getTitle() {
      return mTitle;
    }

    public void setTitle(String title) {
      mTitle = title;
    }

    public String getURL() {
      return url;
    }

    @JsonProperty("other")
    public int renamed() {
      return renamed;
    }

    public int getComputed() {
      return 1;
    }
  }

  /** Its fields travel under other names and types. */
  static class Converting {
    private String text = "";
    private long millis;

    static Converting filled() {
      Converting made = new Converting();
      made.text = "apples";
      made.millis = 5;
      return made;
    }

    public String getContent() {
      return text;
    }

    public void setContent(String content) {
      text = content;
    }

    public Duration getTime() {
      return Duration.ofMillis(millis);
    }

    public void setTime(Duration time) {
      millis = time.toMillis();
    }
  }

  static class Constants {
    private final String kind = "constant";
    private final int version = 2;
    public int size;

    public String getKind() {
      return kind;
    }
  }

  static class Derived {
    private final String text;
    private final List<String> words;

    @JsonCreator
    Derived(@JsonProperty("text") String text) {
      this.text = text;
      this.words = List.of(text.split(" ", -1));
    }

    public String getText() {
      return text;
    }

    public List<String> getWords() {
      return words;
    }
  }

  @JsonIgnoreProperties(value = "notes", allowGetters = true)
  static class OnlyShown {
    private final List<String> notes = new ArrayList<>();
    public int size;

    static OnlyShown filled() {
      OnlyShown made = new OnlyShown();
      made.notes.add("note");
      return made;
    }

    public List<String> getNotes() {
      return notes;
    }
  }

  static class AnyFields {
    private final Map<String, Object> rest = new HashMap<>();

    @JsonAnyGetter
    public Map<String, Object> others() {
      return rest;
    }

    @JsonAnySetter
    AnyFields with(String name, Object value) {
      rest.put(name, value);
      return this;
    }
  }

  static class Flat {
    public int size;
    @JsonUnwrapped public Verdict verdict = new Verdict();
  }

  @tools.jackson.databind.annotation.JsonDeserialize(builder = Built.Builder.class)
  static final class Built {
    private final List<String> tags;

    Built(List<String> tags) {
      this.tags = tags;
    }

    public List<String> getTags() {
      return tags;
    }

    static class Builder {
      private List<String> tags = List.of();

      Builder withTags(List<String> all) {
        tags = all;
        return this;
      }

      Built build() {
        return new Built(tags);
      }
    }
  }

  static class Failure extends IOException {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Circle.class))
  static class Shape {
    public int x;
  }

  static class Circle extends Shape {
    public int radius;
  }

  record Drawing(List<Shape> shapes) {}

  record Exact(Rejection rejection, Verdict verdict, Object any) {}

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static class Ring extends Verdict {
    public Ring next = this;
  }

  static final class Id {
    private final String text;
    private int hash = 1;

    @JsonCreator
    Id(String text) {
      this.text = text;
    }

    @JsonValue
    String text() {
      return text;
    }
  }

  static class Nothing extends ValueSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializationContext context) {
      out.writeStartObject().writeEndObject();
    }
  }

  record OwnSerializer(
      @tools.jackson.databind.annotation.JsonSerialize(using = Nothing.class) Invoice invoice) {}

  @tools.jackson.databind.annotation.JsonSerialize(using = Nothing.class)
  static class Masked extends HashMap<String, String> {}

  @SuppressWarnings("ImmutableEnumChecker")
  enum Operation {
    PLUS {
      private int calls;
    };

    private final String sign = "+";
  }

  static class OwnList extends AbstractList<String> {
    private final String only = "only";

    @Override
    public String get(int index) {
      return only;
    }

    @Override
    public int size() {
      return 1;
    }
  }

  static class Bounded extends LinkedHashMap<String, String> {
    private int capacity = 3;
  }

  @JsonSerialize
  @JsonNaming(SnakeCaseStrategy.class)
  record Unchanged(
      @JsonSerialize(using = ToStringSerializer.class) UUID id,
      @JsonDeserialize(as = ArrayList.class) List<String> tags,
      @JsonProperty("firstName") String firstName,
      @JsonIgnore @JsonSerialize(using = ToStringSerializer.class) Long card) {}

  @JsonSerialize(as = Implementation.class)
  interface Contract {}

  record Implementation(int size) implements Contract {}

  @JsonNaming(SnakeCaseStrategy.class)
  @tools.jackson.databind.annotation.JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record BothVersions(String firstName) {}

  static class Tools {
    public int size;
    private final Logger log = LoggerFactory.getLogger(getClass());
    private final System.Logger systemLog = System.getLogger("tools");
    private final ReentrantLock lock = new ReentrantLock();
    private final Object monitor = new Object();
    private final NumberFormat numbers = NumberFormat.getInstance(Locale.ROOT);
    private final JsonMapper mapper = JsonMapper.shared();
    private final Clock clock = Clock.systemUTC();
    private final ExecutorService pool = ForkJoinPool.commonPool();
  }

  static class ToolWithGetter {
    public int size;
    private final DateTimeFormatter format = DateTimeFormatter.ISO_DATE;

    public DateTimeFormatter getFormat() {
      return format;
    }
  }

  static class Outer {
    public Part part = new Part();

    @SuppressWarnings({"ClassCanBeStatic", "EffectivelyPrivate"})
    public class Part {
      public int size;
    }
  }

  record WithoutProblems(LossyTypes.@Nullable Shape shape, List<LossyTypes.Answer> problems) {}

  private WholeTypes() {}
}
