package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The values of {@code --changed}: what to do instead of stopping a stage.
 *
 * @param exempt the files of {@code keep=FILE}, as absolute paths
 */
public record OnChange(Optional<Mode> mode, List<Path> exempt) {

  /** What becomes of all results that a change puts in doubt. */
  public enum Mode {
    KEEP,
    KEEP_ALL,
    REPEAT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Mode> named(String word) {
      return Stream.of(values()).filter(it -> it.toString().equals(word)).findFirst();
    }
  }

  /** What a shell completes. */
  public static final class Candidates implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Mode.KEEP, Mode.REPEAT).map(Mode::toString).iterator();
    }
  }

  public static final String OPTION = "--changed";
  public static final String LABEL = "HOW";
  public static final String HELP =
      "What to do after a change, instead of stopping. `keep` accepts the stored results, and `repeat` replaces them. `keep=FILE` ignores the changes of one file, and can be given several times, also with `repeat`.";

  private static final String KEEP_FILE = "keep=";

  /**
   * Reads the values of a subcommand.
   *
   * @param command the command that the subcommand runs
   * @param isBatch whether it is {@code fanout}
   * @throws CommandException if they are invalid, or if the option has slipped into the command
   */
  public static OnChange of(
      Invocation call, List<String> values, List<String> command, boolean isBatch) {
    refuseAtEndOf(command);
    Set<Mode> modes = EnumSet.noneOf(Mode.class);
    List<Path> exempt = new ArrayList<>();
    for (String value : values) {
      if (!isValue(value)) {
        throw CommandException.usage(
            "--changed must be keep, %srepeat or keep=FILE, but is \"%s\""
                .formatted(isBatch ? "keep-all, " : "", value));
      }
      Mode.named(value).ifPresent(modes::add);
      if (value.startsWith(KEEP_FILE)) {
        Mentions.resolveAsShell(call, value.substring(KEEP_FILE.length())).ifPresent(exempt::add);
      }
    }
    if (modes.contains(Mode.KEEP_ALL)) {
      if (!isBatch) {
        throw CommandException.usage(
            "only fanout has --changed keep-all; give it to the batch whose command has changed, or use --changed keep");
      }
      modes.remove(Mode.KEEP);
    }
    if (modes.size() > 1) {
      throw CommandException.usage(
          "--changed %s conflicts with --changed repeat; use one of them, or name a file with keep=FILE"
              .formatted(modes.iterator().next()));
    }
    return new OnChange(modes.stream().findFirst(), exempt);
  }

  private static boolean isValue(String word) {
    return Mode.named(word).isPresent()
        || (word.startsWith(KEEP_FILE) && word.length() > KEEP_FILE.length());
  }

  /** As a part of the command, the option would make every input a new one. */
  private static void refuseAtEndOf(List<String> command) {
    int size = command.size();
    String last = size > 1 ? command.getLast() : "";
    String value =
        size > 2 && command.get(size - 2).equals(OPTION)
            ? last
            : last.startsWith(OPTION + "=") ? last.substring(OPTION.length() + 1) : "";
    if (isValue(value)) {
      throw CommandException.usage(
          "--changed %s is at the end of the command, which would get it as an argument. Put it before the command, and before any --. If it is meant for the command, use sh -c. No command was run."
              .formatted(value));
    }
  }

  /** Returns these values, and those of an enclosing call that they do not override. */
  OnChange within(OnChange outer) {
    return new OnChange(
        mode.or(outer::mode), Stream.concat(exempt.stream(), outer.exempt.stream()).toList());
  }

  boolean is(Mode wanted) {
    return mode.equals(Optional.of(wanted));
  }

  boolean keeps() {
    return is(Mode.KEEP) || is(Mode.KEEP_ALL);
  }
}
