package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sentence that keeps its parts, so that showing it to people never has to search for them. The
 * output for programs is {@link #toString}. People may get other names for its agents, and another
 * layout for its commands, but what a user has written stays as it is.
 *
 * <p>Combine texts with {@link #of}, {@link #format} and {@link #join}. The operator {@code +} and
 * {@link String#formatted} lose the parts.
 */
public record Text(List<Part> parts) implements CharSequence {

  public static final Text EMPTY = new Text(List.of());

  private static final String TOOL = "sync-diag";
  private static final Pattern SPECIFIER = Pattern.compile("%(?:([1-9]\\d?)\\$)?[sd]");

  /** A piece of a text. Its {@code toString} is its form for programs. */
  public sealed interface Part {}

  /** Our own words, including numbers and the IDs of waits. */
  public record Words(String text) implements Part {
    @Override
    public String toString() {
      return text;
    }
  }

  /**
   * One agent, or a list that may be shortened.
   *
   * @param more the number of further agents, whose names are unknown
   * @param most how many are named in the brief form {@code a, b, +3}, if the list has that form
   */
  public record Agents(Scope scope, List<String> names, long more, Optional<Integer> most)
      implements Part {

    public Agents with(Scope otherScope, List<String> otherNames) {
      return new Agents(otherScope, otherNames, more, most);
    }

    @Override
    public String toString() {
      return most.isPresent() ? Phrases.first(names, most.get()) : Phrases.some(names, more);
    }
  }

  /**
   * Text from a user or a user's program, such as an error, an action or an input.
   *
   * @param summary what an alarm says instead if the text may be private; empty to leave it out
   */
  public record Quote(String text, String summary) implements Part {
    @Override
    public String toString() {
      return text;
    }
  }

  /** A command for a shell: a program and its arguments. */
  public record Command(List<String> words) implements Part {

    public Command withStore(String location) {
      List<String> longer = new ArrayList<>(words);
      longer.addAll(1, List.of("--store", Passwords.mask(location)));
      return new Command(List.copyOf(longer));
    }

    @Override
    public String toString() {
      return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }
  }

  /** Joins adjacent words, so that equal sentences are equal however they were put together. */
  public Text {
    List<Part> joined = new ArrayList<>(parts.size());
    for (Part part : parts) {
      int last = joined.size() - 1;
      if (part instanceof Words next && last >= 0 && joined.get(last) instanceof Words before) {
        joined.set(last, new Words(before.text + next.text));
      } else {
        joined.add(part);
      }
    }
    parts = List.copyOf(joined);
  }

  /** Concatenates texts. A string counts as our own words. */
  public static Text of(CharSequence... pieces) {
    if (pieces.length == 1 && pieces[0] instanceof Text whole) {
      return whole;
    }
    List<Part> parts = new ArrayList<>();
    for (CharSequence piece : pieces) {
      add(parts, piece);
    }
    return new Text(parts);
  }

  /**
   * Like {@link String#formatted}, for {@code %s}, {@code %d} and positions as in {@code %2$s}.
   *
   * @throws IllegalArgumentException for any other use of {@code %}
   */
  public static Text format(String template, Object... values) {
    List<Part> parts = new ArrayList<>();
    int from = 0;
    int next = 0;
    for (int at = template.indexOf('%'); at >= 0; at = template.indexOf('%', from)) {
      Matcher specifier = SPECIFIER.matcher(template).region(at, template.length());
      if (!specifier.lookingAt()) {
        throw new IllegalArgumentException("Only %s, %d and %1$s are supported: " + template);
      }
      String position = specifier.group(1);
      add(parts, template.substring(from, at));
      add(parts, values[position == null ? next++ : Integer.parseInt(position) - 1]);
      from = specifier.end();
    }
    add(parts, template.substring(from));
    return new Text(parts);
  }

  private static void add(List<Part> parts, Object value) {
    if (value instanceof Text text) {
      parts.addAll(text.parts);
    } else if (!value.toString().isEmpty()) {
      parts.add(new Words(value.toString()));
    }
  }

  public static Text join(String separator, Collection<? extends CharSequence> pieces) {
    return list(pieces, each -> String.join(separator, each));
  }

  /** Describes each item, and joins the distinct descriptions with semicolons. */
  public static <T> Text each(Collection<T> things, Function<T, CharSequence> words) {
    return join("; ", things.stream().map(words).map(Text::of).distinct().toList());
  }

  /**
   * Lists texts in one of the ways of {@link Phrases}.
   *
   * @param phrase lists all of its items, or the first ones, in their order
   */
  public static Text list(
      Collection<? extends CharSequence> items, Function<List<String>, String> phrase) {
    return format(phrase.apply(Collections.nCopies(items.size(), "%s")), items.toArray());
  }

  public static Text quote(String text) {
    return quote(text, "");
  }

  /** Quotes a text that has a {@linkplain Quote#summary summary}. */
  public static Text quote(String text, String summary) {
    return text.isEmpty() ? EMPTY : new Text(List.of(new Quote(text, summary)));
  }

  /** Quotes a text on one line. */
  public static Text quoteLine(String text) {
    return quote(text.replaceAll("\\R\\s*", " "));
  }

  public static Text command(List<String> words) {
    return words.isEmpty() ? EMPTY : new Text(List.of(new Command(List.copyOf(words))));
  }

  /** Returns a command of {@code sync-diag} for a job or a run. */
  public static Text syncDiag(Scope scope, String... arguments) {
    List<String> words = new ArrayList<>(List.of(TOOL));
    words.addAll(List.of(arguments));
    words.addAll(scope.arguments());
    return command(words);
  }

  /** Returns the name of an agent, which gets its scope from {@link #in}. */
  public static Text agent(String name) {
    return agents(List.of(name));
  }

  /** Returns {@code a, b and c}, shortened as by {@link Phrases#some}. */
  public static Text agents(Collection<String> names) {
    return agents(names, 0);
  }

  /** Returns the same for a list that has {@code more} names than the ones that are known. */
  public static Text agents(Collection<String> names, long more) {
    return names.isEmpty() && more == 0
        ? EMPTY
        : new Text(List.of(new Agents(Scope.NONE, NameOrder.shown(names), more, Optional.empty())));
  }

  /** Returns the first agents and the number of the others, as {@link Phrases#first} does. */
  public static Text firstAgents(Collection<String> names, int most) {
    return new Text(List.of(new Agents(Scope.NONE, NameOrder.shown(names), 0, Optional.of(most))));
  }

  /** Returns another kind of {@link #list} of agents. */
  public static Text agents(Collection<String> names, Function<List<String>, String> phrase) {
    return list(NameOrder.shown(names).stream().map(Text::agent).toList(), phrase);
  }

  /** Appends another sentence, with a space between the two unless one of them is empty. */
  public Text followedBy(CharSequence next) {
    return of(this, isEmpty() || next.isEmpty() ? "" : " ", next);
  }

  /** Returns this text as one about the agents of a job or a run. */
  public Text in(Scope scope) {
    return scope.run().isEmpty()
        ? this
        : map(part -> part instanceof Agents it ? it.with(scope, it.names) : part);
  }

  /** Makes the commands of {@code sync-diag} name a store, so that they work in any shell. */
  public Text withStore(String location) {
    return map(part ->
        part instanceof Command it && it.words.get(0).equals(TOOL) ? it.withStore(location) : part);
  }

  /** Replaces each part. */
  public Text map(UnaryOperator<Part> change) {
    return new Text(parts.stream().map(change).toList());
  }

  /** Changes what this text quotes, for example to put an error on one line. */
  public Text mapQuotes(UnaryOperator<String> change) {
    return map(
        part -> part instanceof Quote it ? new Quote(change.apply(it.text), it.summary) : part);
  }

  /** Shortens this text as a string. The parts and the names that stay whole stay what they are. */
  public Text shortened(UnaryOperator<String> how) {
    String rest = how.apply(toString());
    if (rest.equals(toString())) {
      return this;
    }
    List<Part> all = parts.stream().flatMap(Text::oneByOne).toList();
    int from = 0;
    int to = all.size();
    while (from < to && rest.startsWith(all.get(from).toString())) {
      rest = rest.substring(all.get(from++).toString().length());
    }
    while (from < to && rest.endsWith(all.get(to - 1).toString())) {
      rest = rest.substring(0, rest.length() - all.get(--to).toString().length());
    }
    return of(new Text(all.subList(0, from)), quote(rest), new Text(all.subList(to, all.size())));
  }

  /** Gives each agent of a list a part of its own. */
  private static Stream<Part> oneByOne(Part part) {
    return part instanceof Agents list
        ? agents(list.names, it -> list.with(list.scope, it).toString())
            .in(list.scope)
            .parts
            .stream()
        : Stream.of(part);
  }

  /** Returns the lists of agents in this text. */
  public Stream<Agents> agents() {
    return parts.stream().filter(Agents.class::isInstance).map(Agents.class::cast);
  }

  public Stream<Quote> quotes() {
    return parts.stream().filter(Quote.class::isInstance).map(Quote.class::cast);
  }

  /** Returns whether this text quotes a user's text, such as an error. */
  public boolean hasQuote() {
    return quotes().findAny().isPresent();
  }

  @Override
  public boolean isEmpty() {
    return parts.isEmpty();
  }

  @Override
  public int length() {
    return toString().length();
  }

  @Override
  public char charAt(int index) {
    return toString().charAt(index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return toString().subSequence(start, end);
  }

  /** Returns the text for programs, in which agents have their stored names. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (Part part : parts) {
      text.append(part);
    }
    return text.toString();
  }
}
