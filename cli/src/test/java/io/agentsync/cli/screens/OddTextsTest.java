package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** No part of a text on the command line has a meaning of its own. */
@Tag("needs-time")
class OddTextsTest {

  private static final int TEXTS = 8;
  private static final int LONGEST = 4;

  /** What parsers, shells, formatters and terminals might take for something else. */
  private static final List<String> PIECES =
      List.of(
          "@",
          "@/etc/hostname",
          "-",
          "--",
          "-v",
          "--json",
          "--dry-run",
          "--list",
          "=",
          "k=v",
          " ",
          "\"",
          "'",
          "\\",
          "${user.name}",
          "$$",
          "$HOME",
          "%s",
          "%n",
          "#",
          "*",
          "~",
          "`",
          "|",
          "{}",
          "null",
          "0x1",
          "\n",
          "\r\n",
          "\t",
          "\u001b[31m",
          "\u202e",
          "\ufeff",
          "\u00fc",
          "\u00df",
          "e\u0301",
          "\ud83d\ude00",
          "x",
          "Text");

  /** Calls that end with a text, and have it in their answer. Q is an open sync point. */
  private static final List<String> CALLS =
      List.of(
          "register x --role=",
          "register x --meta=k=",
          "register x --capability=",
          "status x active --action=",
          "sync Q --agent b --with a --payload=",
          "arrive Q --agent b --with a --payload=",
          "extend Q 1m --reason=",
          "excuse Q b --reason=",
          "force Q --reason=",
          "abort Q --reason=",
          "cancel --job j --dry-run --reason=");

  /** Options for names, which have a rule, and for what no answer has. */
  private static final Set<String> OTHERS =
      Set.of(
          "--agent",
          "--with",
          "--require-alive",
          "--from",
          "--deliver-to",
          "--changed",
          "exec --payload",
          "exec --text-file",
          "deliver --text-file",
          // Their texts are in the lead's answer, which GatherCommandTest checks.
          "deliver --payload",
          "deliver --fail",
          "fanout -I",
          "phases --until",
          "--run",
          "--job",
          "--store",
          "--notify",
          "exec --role",
          "exec --capability",
          "phases --role",
          "phases --capability",
          "stats --require-capability",
          "registry --capability");

  @TempDir Path directory;

  @Test
  void aTextIsUnchangedInTheAnswer_orRefused() {
    long seed = TestSize.SEED;
    Random random = new Random(seed);
    Tool tool = Tool.on(directory);
    tool.run("register", "x");
    tool.run("deliver", "g", "--agent", "x", "--job", "j");
    int accepted = 0;
    for (int i = 0; i < TEXTS * CALLS.size(); i++) {
      String text = i < PIECES.size() ? PIECES.get(i).strip() : joined(random);
      String call = CALLS.get(i % CALLS.size()).replace("Q", "q" + i);
      tool.run("arrive", "q" + i, "--agent", "a", "--with", "b");

      Ran ran = tool.run(arguments(call, text, random.nextBoolean()));

      if (ran.code() != 2 && !text.isEmpty()) {
        accepted++;
        assertThat(ran.out()).as("seed %d: %s%s", seed, call, text).isNotEmpty();
        assertThat(ran.json().toString())
            .as("seed %d: %s%s", seed, call, text)
            .contains(JsonMapper.shared().writeValueAsString(text));
      }
    }
    assertThat(accepted).as("seed %d", seed).isGreaterThan(TEXTS * CALLS.size() / 2);
  }

  /** Returns a text without blanks around it, which a reason would lose. */
  private static String joined(Random random) {
    return random
        .ints(1 + random.nextInt(LONGEST), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining())
        .strip();
  }

  /** Returns a call with its text after the option, or as an argument of its own. */
  private static String[] arguments(String call, String text, boolean apart) {
    int option = call.lastIndexOf(" --") + 1;
    int equals = call.indexOf('=', option);
    String value =
        call.substring(equals + 1)
            + (call.endsWith("payload=") ? JsonMapper.shared().writeValueAsString(text) : text);
    String name = call.substring(option, equals);
    String[] before = Tool.plus(call.substring(0, option).split(" "), "--json");
    return apart ? Tool.plus(before, name, value) : Tool.plus(before, name + "=" + value);
  }

  @Test
  void aSyncPointMayBeNamedLikeAnOptionOrAMode() {
    for (String id : List.of("timeout", "store", "list")) {
      Ran ran = Tool.on(directory).run("sync", id, "--agent", id, "--with", id, "--json");

      assertThat(ran.err()).isEmpty();
      assertThat(ran.json().get("syncId").asString()).isEqualTo(id);
    }
  }

  @Test
  void allOptionsForTextAreTried() {
    Set<String> missing = new TreeSet<>();
    Modes.all()
        .forEach((mode, command) ->
            command.getCommandSpec().options().stream()
                .filter(option -> Arrays.asList(option.auxiliaryTypes()).contains(String.class))
                .filter(option -> !option.hidden() && !OTHERS.contains(option.longestName()))
                .map(option -> mode + " " + option.longestName())
                .filter(option -> !OTHERS.contains(option))
                .filter(option -> CALLS.stream().noneMatch(call -> tries(call, option)))
                .forEach(missing::add));
    assertThat(missing).isEmpty();
  }

  /** Returns whether a call has this mode and this option. */
  private static boolean tries(String call, String option) {
    int blank = option.indexOf(' ');
    return call.startsWith(option.substring(0, blank + 1))
        && call.contains(option.substring(blank) + "=");
  }
}
