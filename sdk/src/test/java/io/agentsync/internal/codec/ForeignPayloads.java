package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InternalModel;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The program of {@link PayloadWarningsTest}. It reads JSON that was not written from the reader's
 * class, each payload twice.
 */
@SuppressWarnings({
  "UnusedVariable",
  "UnusedMethod",
  "FieldCanBeFinal"
}) // Only the mapper looks at these classes.
final class ForeignPayloads {

  static class Animal {
    public String name = "Rex";
  }

  static final class Basket {
    private final List<String> items = new ArrayList<>();
    public int price;

    public List<String> getItems() {
      return items;
    }
  }

  @JsonNaming(SnakeCaseStrategy.class)
  record FineRenamed(String lastName, int age) {}

  abstract static class Cents extends JsonDeserializer<Long> {}

  record Converted(@JsonDeserialize(using = Cents.class) long amount) {}

  @JsonNaming(SnakeCaseStrategy.class)
  record FineAnnotations(@JsonDeserialize(as = ArrayList.class) List<String> tags) {}

  @JsonIgnoreProperties(value = "kind", allowGetters = true)
  static class FineConstant {
    private final String kind = "constant";
    public int size;

    public String getKind() {
      return kind;
    }
  }

  static class FineVehicle {
    public int wheels;
  }

  static class FineTruck extends FineVehicle {
    public int load;
  }

  record FineGarage(List<FineVehicle> vehicles) {}

  record FineSubset(String name) {}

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

  private ForeignPayloads() {}

  public static void main(String[] arguments) {
    for (int i = 0; i < 2; i++) {
      send(Map.of("name", "Rex", "breed", "pug"), Animal.class);
      send(Map.of("name", "Tom", "lives", 9), Animal.class);
      send(Map.of("items", List.of("apples"), "price", 1), Basket.class);
      send(Map.of("last_name", "a", "age", 1), FineRenamed.class);
      send(Map.of("amount", 1), Converted.class);
      send(new FineAnnotations(List.of()), FineAnnotations.class);
      send(new FineConstant(), FineConstant.class);
      send(Map.of("name", "Rex", "breed", "pug"), FineSubset.class);
      trySending(new FineGarage(List.of(new FineTruck())), FineGarage.class);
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
    InternalModel.read(ResultType.of(readAs), stored, "It");
  }
}
