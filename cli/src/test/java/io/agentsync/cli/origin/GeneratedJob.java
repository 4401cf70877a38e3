package io.agentsync.cli.origin;

import io.agentsync.cli.origin.Project.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A random job script for {@link GeneratedEditsTest}.
 *
 * @param lines the calls of its stages, with every loop unrolled
 */
record GeneratedJob(List<Line> lines) {

  /** Stands for the input in the name of a file. */
  static final String INPUT = "{}";

  static final List<String> INPUTS = List.of("a", "b", "c");
  static final List<String> SOURCES = List.of("prompt.md", "draft.md", INPUT + ".txt");

  /** What a command does with a file. */
  enum Action {
    READ,
    WRITE,
    REVISE,
    LOG,
    LOG_FAILURE,
    /** Reads the results directory of a batch. */
    COMBINE;

    boolean rewrites() {
      return this == WRITE || this == REVISE;
    }
  }

  /** A file on a command line. With a prefix, it is only a piece of its word. */
  record Argument(Action action, String prefix, String name) {

    String file(String input) {
      return name.replace(INPUT, input);
    }

    boolean isInWord() {
      return !prefix.isEmpty();
    }

    boolean isInPrompt() {
      return prefix.contains(" ");
    }

    boolean isPerInput() {
      return name.contains(INPUT);
    }

    @Override
    public String toString() {
      return "%s '%s%s'".formatted(action, prefix, name);
    }
  }

  /** A step with one input, a batch, or the workers of a gather and their lead. */
  record Line(
      Kind kind, String stage, List<String> inputs, List<Argument> arguments, boolean saves) {

    Line with(List<String> others) {
      return new Line(kind, stage, others, arguments, saves);
    }

    Line named(String other) {
      return new Line(kind, other, inputs, arguments, saves);
    }

    String resultsDirectory() {
      return stage + "-results";
    }

    /** Returns the name under which a command notes its call. */
    String command(String input) {
      return stage + "-" + input;
    }

    Stream<String> files() {
      return inputs.stream().flatMap(input -> arguments.stream().map(it -> it.file(input)));
    }

    @Override
    public String toString() {
      return "%s %s %s %s%s".formatted(kind, stage, inputs, arguments, saves ? " saves" : "");
    }
  }

  static GeneratedJob of(Random random) {
    return new Generator(random).job();
  }

  static <T> T any(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns the stages in the order of their first calls. */
  List<String> stages() {
    return lines.stream().map(Line::stage).distinct().toList();
  }

  /** Returns the logs, or else the other files that the job names. */
  List<String> files(boolean logs) {
    return lines.stream()
        .flatMap(Line::files)
        .filter(it -> it.contains(".") && it.endsWith(".log") == logs)
        .distinct()
        .toList();
  }

  /**
   * Returns whether an unchanged rerun has to be free. A job pays by design if it revises the
   * inputs of an earlier batch, or if the calls of one stage ID find different versions of a file.
   */
  boolean isHealthy() {
    for (int at = 0; at < lines.size(); at++) {
      Line line = lines.get(at);
      List<Line> later = lines.subList(at + 1, lines.size());
      for (Argument argument : line.arguments()) {
        boolean isInputOfBatch = line.kind() == Kind.FANOUT && argument.isPerInput();
        boolean isOfLoop =
            !argument.isPerInput()
                && argument.action() != Action.LOG
                && lines.stream().filter(it -> it.stage().equals(line.stage())).count() > 1;
        if ((isOfLoop || (isInputOfBatch && argument.action() == Action.READ))
            && later.stream().anyMatch(it -> writes(it, argument.name()))) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean writes(Line line, String name) {
    return line.arguments().stream()
        .anyMatch(
            it -> it.name().equals(name) && (it.action().rewrites() || it.action() == Action.LOG));
  }

  private static final class Generator {
    private final Random random;
    private final List<String> readable = new ArrayList<>(SOURCES);
    private final List<String> directories = new ArrayList<>();
    private int stages;

    Generator(Random random) {
      this.random = random;
    }

    GeneratedJob job() {
      List<Line> lines = new ArrayList<>();
      for (int size = 2 + random.nextInt(3); lines.size() < size; ) {
        switch (random.nextInt(10)) {
          case 0, 1, 2 -> lines.add(line(Kind.FANOUT, INPUTS));
          case 3 -> lines.add(line(Kind.EXEC, INPUTS.subList(0, 2)));
          case 4, 5, 6 -> lines.addAll(loop());
          default -> lines.add(step());
        }
      }
      return new GeneratedJob(lines);
    }

    /** Two rounds have their own stage IDs, their own inputs, or neither. */
    private List<Line> loop() {
      List<Line> body = random.nextBoolean() ? List.of(step()) : List.of(step(), step());
      int form = random.nextInt(body.size() == 1 ? 2 : 3);
      Stream<Line> second =
          body.stream()
              .map(it ->
                  switch (form) {
                    case 0 -> it.named(it.stage() + "r2");
                    case 1 -> it.with(List.of("b"));
                    default -> it;
                  });
      return Stream.concat(body.stream(), second).toList();
    }

    private Line step() {
      return line(Kind.STEP, List.of("a"));
    }

    private Line line(Kind kind, List<String> inputs) {
      String stage = "s" + ++stages;
      List<Argument> arguments = new ArrayList<>();
      if (kind == Kind.STEP && !directories.isEmpty() && random.nextInt(3) > 0) {
        arguments.add(new Argument(Action.COMBINE, "", any(random, directories)));
      }
      for (String name : readable) {
        if (random.nextInt(SOURCES.contains(name) ? 2 : 3) > 0) {
          boolean revisable =
              !name.equals("prompt.md") && (kind == Kind.STEP || name.contains(INPUT));
          boolean revises = revisable && random.nextInt(3) == 0;
          arguments.add(argument(revises ? Action.REVISE : Action.READ, name));
        }
      }
      if (random.nextBoolean()) {
        String output = stage + (kind == Kind.STEP && random.nextInt(4) > 0 ? "" : INPUT) + ".out";
        arguments.add(argument(Action.WRITE, output));
        readable.add(output);
      }
      if (random.nextBoolean()) {
        arguments.add(
            argument(
                random.nextBoolean() ? Action.LOG : Action.LOG_FAILURE,
                (random.nextBoolean() ? stage : "job") + ".log"));
      }
      Line line =
          new Line(kind, stage, inputs, arguments, kind == Kind.FANOUT && random.nextBoolean());
      if (line.saves()) {
        directories.add(line.resultsDirectory());
      }
      return line;
    }

    private Argument argument(Action action, String name) {
      return new Argument(
          action, random.nextInt(3) > 0 ? "" : any(random, List.of("See ", "@", "file=")), name);
    }
  }
}
