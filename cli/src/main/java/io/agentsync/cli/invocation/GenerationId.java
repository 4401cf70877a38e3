package io.agentsync.cli.invocation;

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
public record GenerationId(String syncId, long generation) {

  /** Returns whether the user named a generation. */
  public boolean named() {
    return generation > 0;
  }

  /** Returns the error for a generation that the store does not have. */
  public CommandException notIn(String store, long latest) {
    String why = generation > latest ? "does not exist" : "is no longer recorded";
    return new CommandException(
        ExitCode.UNKNOWN,
        "generation %s %s in %s; the latest generation is %d".formatted(this, why, store, latest));
  }

  @Override
  public String toString() {
    return named() ? syncId + "#" + generation : syncId;
  }

  /** Parses {@code ID} or {@code ID#N}. */
  public static final class Converter implements ITypeConverter<GenerationId> {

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
