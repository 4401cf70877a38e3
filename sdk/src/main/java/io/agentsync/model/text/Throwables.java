package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Describes exceptions, even if their causes form a loop or their own methods throw. */
public final class Throwables {
  private static final int MOST_CAUSES = 100;

  /** Leaves room for the root cause wherever only the beginning of an error is shown. */
  private static final int LONGEST_WRAPPER = 200;

  private Throwables() {}

  /** Returns an exception and its causes, outermost first. */
  public static List<Throwable> chain(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Throwable> chain = new ArrayList<>();
    Throwable next = thrown;
    while (next != null && chain.size() < MOST_CAUSES && seen.add(next)) {
      chain.add(next);
      next = ask(next::getCause);
    }
    return chain;
  }

  /** Returns the innermost cause. */
  public static Throwable root(Throwable thrown) {
    List<Throwable> chain = chain(thrown);
    return chain.getLast();
  }

  /** Returns the class and the message. */
  public static String describe(Throwable thrown) {
    String message = ask(thrown::getMessage);
    return thrown.getClass().getName() + (message == null ? "" : ": " + message);
  }

  /**
   * Returns the class and the message, followed by the root cause unless the message quotes it
   * early on.
   */
  public static String withRoot(Throwable thrown) {
    String outer = describe(thrown);
    Throwable root = root(thrown);
    int quoted = outer.indexOf(describe(root));
    if (quoted >= 0 && quoted < LONGEST_WRAPPER) {
      return outer;
    }
    return Objects.equals(ask(thrown::getMessage), ask(root::getMessage))
        ? outer + ", caused by " + root.getClass().getName()
        : FreeText.toStore(outer, LONGEST_WRAPPER) + ", caused by " + describe(root);
  }

  /** Like {@link #withRoot}, without line breaks or a final period. */
  public static String inOneLine(Throwable thrown) {
    return withRoot(thrown).strip().replaceAll("\\R\\s*", " ").replaceFirst("\\.$", "");
  }

  /** Returns the stack trace, which may be empty. */
  public static List<StackTraceElement> stack(Throwable thrown) {
    StackTraceElement[] frames = ask(thrown::getStackTrace);
    return frames == null ? List.of() : List.of(frames);
  }

  /** Returns the stack traces of an exception and its causes as text. */
  public static String trace(Throwable thrown) {
    StringBuilder text = new StringBuilder();
    for (Throwable each : chain(thrown)) {
      text.append(text.isEmpty() ? "" : "\nCaused by: ").append(describe(each));
      stack(each).forEach(frame -> text.append("\n\tat ").append(frame));
      for (Throwable suppressed : each.getSuppressed()) {
        text.append("\n\tSuppressed: ").append(withRoot(suppressed));
      }
    }
    return text.toString();
  }

  private static <T> @Nullable T ask(Supplier<@Nullable T> method) {
    try {
      return method.get();
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      // The failure has to be reported, with or without this part.
      return null;
    }
  }
}
