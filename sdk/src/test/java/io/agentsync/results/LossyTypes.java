package io.agentsync.results;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  @JsonNaming(SnakeCaseStrategy.class)
  record Named(String firstName) {}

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

  @JsonSerialize(using = ToStringSerializer.class)
  static class Headers extends HashMap<String, String> {}

  private LossyTypes() {}
}
