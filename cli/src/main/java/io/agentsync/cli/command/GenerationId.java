package io.agentsync.cli.command;

import io.agentsync.model.SyncStatus;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A sync point on the command line, such as {@code build}, or one of its generations, such as
 * {@code build#3}.
 *
 * @param generation the number of the generation; 0 if the user named none
 */
record GenerationId(String syncId, long generation) {

  /** Returns whether the user named a generation. */
  boolean named() {
    return generation > 0;
  }

  @Override
  public String toString() {
    return named() ? syncId + "#" + generation : syncId;
  }

  /** Rejects any generation but the latest, for subcommands that can examine only the latest. */
  void requireNewest(SyncStatus newest) {
    if (named() && newest.generation() != generation) {
      throw new CommandException(
          ExitCode.FINDINGS,
          "%s is not the latest generation; %s#%d is. Use `explain` to see earlier generations."
              .formatted(this, syncId, newest.generation()));
    }
  }

  /** Parses {@code ID} or {@code ID#N}. */
  static final class Converter implements ITypeConverter<GenerationId> {

    private static final Pattern WITH_NUMBER = Pattern.compile("(.*)#([1-9][0-9]{0,17})");

    @Override
    public GenerationId convert(String text) {
      Matcher parts = WITH_NUMBER.matcher(text);
      if (parts.matches()) {
        return new GenerationId(parts.group(1), Long.parseLong(parts.group(2)));
      }
      if (text.contains("#")) {
        throw new TypeConversionException(
            "\"%s\" has an invalid generation number; use a positive integer, as in build#3"
                .formatted(text));
      }
      return new GenerationId(text, 0);
    }
  }
}
