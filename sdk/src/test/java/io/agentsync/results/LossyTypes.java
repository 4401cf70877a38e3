package io.agentsync.results;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Types of which the built-in mapper would lose a part. */
@SuppressWarnings({"UnusedVariable", "UnusedMethod", "FieldCanBeFinal", "serial"})
final class LossyTypes {

  static class Invoice {
    private String id = "i-1";
    private long amount = 250;

    public String getId() {
      return id;
    }

    public long amount() {
      return amount;
    }
  }

  static class InheritedInvoice extends Invoice {
    public int year;
  }

  record Invoices(Map<String, List<Optional<Invoice>>> byCustomer) {}

  static class Box<T> {
    public @Nullable T content;

    static <T> Box<T> of(T content) {
      Box<T> box = new Box<>();
      box.content = content;
      return box;
    }
  }

  static class InvoiceBox extends Box<Invoice> {}

  record Unwrapped(@JsonUnwrapped Invoice invoice) {}

  record Wrapper(@JsonValue Invoice invoice) {}

  static class Cached {
    public int size;
    private int hash;
  }

  static class WithoutGetters {
    private int count;
  }

  /** A getter of the same type might return the field, so only a value shows that it does not. */
  static class Summarized {
    public int size;
    private String text = "";

    static Summarized of(String text) {
      Summarized made = new Summarized();
      made.text = text;
      return made;
    }

    public String getSummary() {
      return "A text";
    }
  }

  static class Basket {
    private final List<String> items = new ArrayList<>();
    public int price;

    static Basket of(String item) {
      Basket basket = new Basket();
      basket.items.add(item);
      return basket;
    }

    public List<String> getItems() {
      return items;
    }
  }

  static class Ticket {
    private final String id;
    public int seat;

    Ticket() {
      this("");
    }

    Ticket(String number) {
      this.id = "#" + number;
    }

    public String getId() {
      return id;
    }
  }

  static class Extras {
    public int size;
    private final Map<String, Object> rest = new HashMap<>();

    static Extras of(String key) {
      Extras extras = new Extras();
      extras.rest.put(key, 1);
      return extras;
    }

    @JsonAnyGetter
    public Map<String, Object> others() {
      return rest;
    }
  }

  static class Page extends ArrayList<String> {
    public int total;
  }

  static class Verdict {
    public String by = "critic";

    boolean approves() {
      return true;
    }
  }

  static class Rejection extends Verdict {
    public String why = "plagiarism";
  }

  static class Veto extends Verdict {
    @Override
    boolean approves() {
      return false;
    }
  }

  record Panel(Set<Verdict> verdicts) {}

  record Order(@JsonSerialize(using = ToStringSerializer.class) long id) {}

  record HalfMigrated(
      @JsonSerialize(using = ToStringSerializer.class)
          @tools.jackson.databind.annotation.JsonSerialize
          long id) {}

  record Orders(@JsonSerialize(contentUsing = ToStringSerializer.class) List<Long> ids) {}

  /** Needs the getter, which only Jackson 2 could pass. */
  static class ByGetter extends PropertyNamingStrategy {
    @Override
    public String nameForGetterMethod(MapperConfig<?> config, AnnotatedMethod getter, String name) {
      return getter.getName();
    }
  }

  @JsonNaming(ByGetter.class)
  record Named(String firstName) {}

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonSerialize(using = ToStringSerializer.class)
  @interface AsText {}

  @AsText
  interface Bundled {}

  record Inheriting(String firstName) implements Bundled {}

  interface Masking extends JsonSerializable {
    @Override
    default void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeString("****");
    }

    @Override
    default void serializeWithType(
        JsonGenerator out, SerializerProvider provider, TypeSerializer types) throws IOException {
      serialize(out, provider);
    }
  }

  record Card(String number) implements Masking {}

  record Payment(List<Card> cards) {}

  static class Cards extends ArrayList<String> implements Masking {}

  static class Budget extends Semaphore {
    private int spent;

    Budget() {
      super(1);
    }
  }

  static class Spending {
    public int size;
    private final Budget budget = new Budget();
  }

  static class Untyped {
    public int size;
    private Object data = "";

    static Untyped of(Object data) {
      Untyped made = new Untyped();
      made.data = data;
      return made;
    }
  }

  @SuppressWarnings("ClassCanBeStatic")
  class Inner {
    public int size;
  }

  record Inners(Map<String, Optional<Inner>> byName) {}

  interface Shape {}

  static final class Answer {
    private final String text;

    Answer(String start, String end) {
      this.text = start + end;
    }

    Answer(String part, int times) {
      this.text = part.repeat(times);
    }

    public String getText() {
      return text;
    }
  }

  static final class Status {
    public String getText() {
      return "ready";
    }
  }

  static Class<?> local() {
    class Local {}
    return Local.class;
  }

  @JsonSerialize(using = ToStringSerializer.class)
  enum Level {
    HIGH
  }

  @JsonSerialize(using = ToStringSerializer.class)
  static class Headers extends HashMap<String, String> {}

  private LossyTypes() {}
}
