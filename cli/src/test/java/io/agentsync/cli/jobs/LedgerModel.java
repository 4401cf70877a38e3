package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.PastedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Wraps the commands in {@code examples/model}. The wrappers misbehave on request, and keep a
 * ledger of their calls that does not depend on the store. Both are files in the working directory.
 */
record LedgerModel(Path directory) {

  enum Fault {
    ERROR,
    /** The call never returns. */
    HANG,
    /** The call continues when it is {@linkplain #release released}. */
    SLOW
  }

  private static final Path COMMANDS = Page.ROOT.resolve("examples/model").toAbsolutePath();

  private static final String WRAPPER =
      """
      #!/bin/sh
      name=${0##*/}
      input=
      [ "$name" != summarize ] || input=$(cat)
      call="$name $1 $(echo "$input" | cksum)"
      fault=$(grep -sF -e " $name." -e " $name $1." faults)
      echo "began $call" >>ledger
      case $fault in
        error*) echo "Error: the quota is used up" >&2; exit 1 ;;
        hang*) sleep 3600; exit 1 ;;
        slow*) until [ -e released ]; do sleep 1; done ;;
      esac
      echo "$input" | '%s'/"$name" "$1"
      echo "ended $call" >>ledger
      """;

  static void install(Path bin) throws IOException {
    for (String name : List.of("plan", "research", "summarize")) {
      Checkout.makeExecutable(Files.writeString(bin.resolve(name), WRAPPER.formatted(COMMANDS)));
    }
  }

  /** Returns what the commands make of a question without agent-sync. */
  static String summaryOf(String question) throws IOException, InterruptedException {
    return PastedCommand.shell(
        "cd '%s' && ./plan '%2$s' | xargs -n 1 ./research 2>/dev/null | ./summarize '%2$s'"
            .formatted(COMMANDS, question));
  }

  /** Disturbs some calls, each of which is a command with or without its argument. */
  void disturb(Fault fault, List<String> calls) throws IOException {
    String word = fault.name().toLowerCase(Locale.ROOT);
    Files.write(
        directory.resolve("faults"), calls.stream().map(it -> word + " " + it + ".").toList());
  }

  /** Lets future calls succeed. */
  void fix() throws IOException {
    Files.deleteIfExists(directory.resolve("faults"));
  }

  void release() throws IOException {
    Files.writeString(directory.resolve("released"), "");
  }

  boolean hasBegun(String call) throws IOException {
    return ledger().stream().anyMatch(line -> line.startsWith("began " + call + " "));
  }

  /** Starts a new ledger, for a new job. */
  void forget() throws IOException {
    Files.delete(directory.resolve("ledger"));
  }

  /** Fails if a call has begun or ended after a call with the same input had its result. */
  void assertNothingWasRepeated() throws IOException {
    Set<String> ended = new HashSet<>();
    for (String line : ledger()) {
      String[] eventAndCall = line.split(" ", 2);
      assertThat(ended).as("calls with a result before: %s", line).doesNotContain(eventAndCall[1]);
      if (eventAndCall[0].equals("ended")) {
        ended.add(eventAndCall[1]);
      }
    }
    assertThat(ended).as("calls with a result").isNotEmpty();
  }

  List<String> ledger() throws IOException {
    Path file = directory.resolve("ledger");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
