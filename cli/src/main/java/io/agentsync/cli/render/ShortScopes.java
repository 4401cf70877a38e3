package io.agentsync.cli.render;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shortens the names of jobs and runs to unique prefixes, which reports accept in their place. */
public final class ShortScopes {
  /** Leaves every name whole. */
  public static final ShortScopes NONE = new ShortScopes(List.of());

  /** A name such as {@code report-1798394960} fits in a table, and means less without its end. */
  private static final int FITS = 20;

  /** So many characters of a random ID are likely to stay unique as new jobs start. */
  private static final int OF_RANDOM = 8;

  private static final int WORTH_SAVING = 4;

  /** The longest name that is never cut in the middle. */
  public static final int LONGEST = 26;

  /** A holder class, because most names are short. */
  private static final class RandomPart {
    static final Pattern START =
        Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}|\\p{XDigit}{20}");
  }

  private final NavigableSet<String> names = new TreeSet<>();

  /** Takes all the jobs and runs that a prefix has to tell apart. */
  public ShortScopes(Collection<Scope> scopes) {
    for (Scope scope : scopes) {
      if (scope.run().isPresent()) {
        names.add(scope.run().get());
      }
    }
  }

  /** Returns the names for some waits. They stay whole unless the width is limited. */
  public static ShortScopes of(List<WaitStatus> waits, TextStyle style) {
    return style.width().isEmpty()
        ? NONE
        : new ShortScopes(waits.stream().map(WaitStatus::scope).toList());
  }

  boolean hasSeveral() {
    return names.size() > 1;
  }

  /** Returns the short name, or a dash outside all jobs and runs. */
  public String name(Scope scope) {
    String name = scope.run().orElse("-");
    if (name.length() <= FITS || !names.contains(name)) {
      return name;
    }
    int unique = Math.max(shared(name, names.lower(name)), shared(name, names.higher(name))) + 1;
    Matcher random = RandomPart.START.matcher(name);
    int end =
        random.find()
            ? Math.max(unique, random.start() + OF_RANDOM)
            : endOfWord(name, Math.max(unique, FITS));
    return end + WORTH_SAVING > name.length() ? name : name.substring(0, end);
  }

  /** Returns the short name, without its middle if it would leave no room for a reason. */
  public String besideReason(Scope scope) {
    return TextWidth.withoutMiddle(name(scope), LONGEST);
  }

  /** Returns text such as {@code build (job 7d1c0b52)}. */
  public String label(ScopedName wait) {
    Scope scope = wait.scope();
    return scope.run().isEmpty()
        ? wait.id()
        : wait.id() + " (" + scope.noun() + " " + name(scope) + ")";
  }

  private static int shared(String name, @Nullable String other) {
    int length = 0;
    while (other != null
        && length < Math.min(name.length(), other.length())
        && name.charAt(length) == other.charAt(length)) {
      length++;
    }
    return length;
  }

  private static int endOfWord(String name, int from) {
    int end = from;
    while (end < name.length() && Character.isLetterOrDigit(name.charAt(end))) {
      end++;
    }
    return end;
  }
}
