package io.agentsync.cli.testing;

import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One line of a situation, as words. */
public record SituationStep(List<String> words) {

  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
  private static final Pattern RANGE = Pattern.compile("([\\w-]+)\\{(\\d+)\\.\\.(\\d+)}");

  /** Returns the step of a line, or one step for each name after {@code for}. */
  public static List<SituationStep> parse(String line) {
    String expanded = RANGE.matcher(line).replaceAll(SituationStep::names);
    if (expanded.startsWith("for ")) {
      String[] parts = expanded.split(" ", 3);
      return Stream.of(parts[1].split(",", -1))
          .map(name -> of(parts[2].replace("%", name)))
          .toList();
    }
    return List.of(of(expanded));
  }

  private static SituationStep of(String line) {
    return new SituationStep(
        WORD.matcher(line).results().map(word -> word.group(word.start(1) < 0 ? 0 : 1)).toList());
  }

  private static String names(MatchResult range) {
    return IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
        .mapToObj(number -> "%s%02d".formatted(range.group(1), number))
        .collect(Collectors.joining(","));
  }

  public String word(int index) {
    return words.get(index);
  }

  public Optional<String> option(String name) {
    return words.contains(name) ? Optional.of(word(words.indexOf(name) + 1)) : Optional.empty();
  }

  public Scope scope() {
    return option("--job").map(Scope::ofJob).orElse(Scope.ofRun(option("--run")));
  }

  /** Returns the arguments for the tool. */
  public String[] arguments() {
    return words.stream().filter(word -> !word.matches("[!&]")).toArray(String[]::new);
  }
}
