package io.agentsync.cli.origin;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** The commands of one call of {@code step}, {@code fanout} or {@code exec --deliver-to}. */
public sealed interface Stage {

  /** Returns the ID of the stage's gather. */
  String id();

  /** Returns the program and the final arguments for the input at a position. */
  List<String> words(int input);

  /** The command of {@code step}. */
  record Step(String id, List<String> command) implements Stage {

    @Override
    public List<String> words(int input) {
      return command;
    }
  }

  /** The command of {@code exec}. */
  record Worker(String id, String agent, List<String> command) implements Stage {

    @Override
    public List<String> words(int input) {
      return command;
    }
  }

  /**
   * The commands of {@code fanout}.
   *
   * @param ofInput tests whether the word at a position is made from the input
   * @param isInput tests whether it is the name of an input of {@code --files}, whose contents are
   *     already part of its worker's name
   */
  record Batch(
      String id, IntFunction<List<String>> commands, IntPredicate ofInput, IntPredicate isInput)
      implements Stage {

    @Override
    public List<String> words(int input) {
      return commands.apply(input);
    }
  }
}
