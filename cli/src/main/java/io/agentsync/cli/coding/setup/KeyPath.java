package io.agentsync.cli.coding.setup;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names a value in a settings file.
 *
 * @param steps keys of objects and indexes of arrays, from the root
 */
record KeyPath(List<Object> steps) {

  static KeyPath of(Object... steps) {
    return new KeyPath(List.of(steps));
  }

  KeyPath then(Object... more) {
    return new KeyPath(Stream.concat(steps.stream(), Stream.of(more)).toList());
  }

  KeyPath parent() {
    return new KeyPath(steps.subList(0, steps.size() - 1));
  }

  Object last() {
    return steps.getLast();
  }

  boolean isRoot() {
    return steps.isEmpty();
  }

  boolean startsWith(KeyPath other) {
    return Collections.indexOfSubList(steps, other.steps) == 0;
  }

  @Override
  public String toString() {
    return isRoot()
        ? "the top level"
        : steps.stream()
            .map(step -> step instanceof Integer ? "[" + step + "]" : "." + step)
            .collect(Collectors.joining())
            .substring(1);
  }
}
