package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.StoredPayload;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.PropertyNamingStrategies;

/** The program of {@link PayloadWarningsTest}. It sends and reads each payload twice. */
@SuppressWarnings({
  "UnusedVariable",
  "UnusedMethod",
  "FieldCanBeFinal"
}) // Only the mapper looks at these classes.
final class LossyPayloads {

  static class Answer {
    private String text = "apples";
    private int score;
    private boolean complete;

    public String text() {
      return text;
    }

    public boolean isComplete() {
      return complete;
    }
  }

  static class Box<T> {
    public T content;
    private int weight;
  }

  record Boxes(Box<String> words, Box<Integer> numbers) {}

  static class Animal {
    public String name = "Rex";
  }

  static class Dog extends Animal {
    public String breed = "pug";
    public int tricks;
  }

  static class Cat extends Animal {
    public int lives;
  }

  static class Vehicle {
    public int wheels;
  }

  static class Truck extends Vehicle {
    public int load;
  }

  record Garage(List<Vehicle> vehicles) {}

  static final class Basket {
    private final List<String> items = new ArrayList<>();
    public int price;

    public List<String> getItems() {
      return items;
    }
  }

  @JsonNaming(SnakeCaseStrategy.class)
  record Named(String firstName) {}

  @JsonNaming(SnakeCaseStrategy.class)
  record OnlyRead(String lastName, int age) {}

  record Converted(
      @JsonSerialize(using = ToStringSerializer.class) long id,
      @JsonDeserialize(as = ArrayList.class) List<String> tags) {}

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonNaming(SnakeCaseStrategy.class)
  @interface SnakeCase {}

  @SnakeCase
  interface Bundled {}

  record Inheriting(String firstName) implements Bundled {}

  @JsonSerialize(using = ToStringSerializer.class)
  enum Level {
    HIGH
  }

  @JsonIgnoreProperties("listed")
  static class FineOmissions {
    private static int instances;
    private transient int cache;
    private int listed;
    @JsonIgnore private int ignored;
    private int hidden;

    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    private String password;

    @JsonBackReference private Object parent;
    public int sent;

    @JsonIgnore
    public int getHidden() {
      return hidden;
    }
  }

  static class FineNames {
    private boolean isDone;
    private String mTitle;
    private String url;
    private int renamed;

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

    public void setURL(String value) {
      url = value;
    }

    @JsonProperty("other")
    public int renamed() {
      return renamed;
    }

    public int getComputed() {
      return 1;
    }

    @JsonProperty("sum")
    public int total() {
      return 1;
    }
  }

  static class FineExtras {
    private final Map<String, Object> rest = Map.of();

    @JsonAnyGetter
    public Map<String, Object> others() {
      return rest;
    }
  }

  static class FineException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(FineCircle.class))
  static class FineShape {
    public int x;
  }

  static class FineCircle extends FineShape {
    public int radius;
  }

  @JsonIgnoreProperties(value = "kind", allowGetters = true)
  static class FineConstant {
    private final String kind = "constant";
    public int size;

    public String getKind() {
      return kind;
    }
  }

  record FineSubset(String name) {}

  @JsonNaming(SnakeCaseStrategy.class)
  @tools.jackson.databind.annotation.JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record FineBothVersions(String firstName) {}

  record Primitives(boolean z, byte b, char c, short s, int i, long l, float f, double d) {}

  record Part(String name, int count) {}

  record FineParts(List<Part> parts, int total) {}

  record FineWrapper(String name, Integer count) {}

  record FineIgnored(String name, @JsonIgnore int count) {}

  record FineRefused(String name, int count) {
    FineRefused {
      if (count < 1) {
        throw new IllegalArgumentException("no count");
      }
    }
  }

  private LossyPayloads() {}

  public static void main(String[] arguments) {
    for (int i = 0; i < 2; i++) {
      List.of(
              new Answer(),
              new Boxes(new Box<>(), new Box<>()),
              new Garage(List.of(new Truck(), new Truck())),
              new Basket(),
              new Named("a"),
              new Converted(1, List.of()),
              new Inheriting("a"),
              Level.HIGH,
              new FineOmissions(),
              new FineNames(),
              new FineExtras(),
              new FineConstant(),
              new FineBothVersions("a"),
              new StackTraceElement("A", "b", "A.java", 1))
          .forEach(value -> send(value, value.getClass()));
      send(new Dog(), Animal.class);
      send(new Cat(), Animal.class);
      send(Map.of("last_name", "a", "age", 1), OnlyRead.class);
      send(new FineException(), Map.class);
      send(new FineCircle(), FineShape.class);
      send(new Dog(), FineSubset.class);
      Object bolt = Map.of("name", "bolt");
      send(bolt, FineWrapper.class);
      trySending(Map.of(), Primitives.class);
      trySending(Map.of("parts", List.of(bolt, bolt), "total", 0), FineParts.class);
      trySending(bolt, FineIgnored.class);
      trySending(bolt, FineRefused.class);
    }
  }

  private static void trySending(Object value, Class<?> readAs) {
    try {
      send(value, readAs);
    } catch (AgentSyncException e) {
      System.out.println("Refused " + readAs.getSimpleName());
    }
  }

  private static void send(Object value, Class<?> readAs) {
    StoredPayload stored = SyncRecordCodec.payload("a", value).orElseThrow();
    ResultType.of(readAs).read(stored, "It");
  }
}
