package io.agentsync.cli.origin;

import java.util.List;
import java.util.Optional;

/** The commands of one call of {@code step}, {@code fanout} or {@code exec --deliver-to}. */
public sealed interface Stage {

  /** Returns the ID of the stage's gather. */
  String id();

  /** Returns the program and its arguments. */
  List<String> command();

  /** The command of {@code step}. */
  record Step(String id, List<String> command) implements Stage {}

  /** The command of {@code exec}. */
  record Worker(String id, String agent, List<String> command) implements Stage {}

  /**
   * The commands of {@code fanout}.
   *
   * @param command has the placeholder wherever an input goes, also if it is appended
   */
  record Batch(String id, List<String> command, String placeholder, List<Input> inputs)
      implements Stage {}

  /**
   * One input of a batch.
   *
   * @param contents the digest of a file of {@code --files}, which is part of its worker's name
   */
  record Input(String text, Optional<String> contents) {}
}
