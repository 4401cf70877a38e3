package io.agentsync.cli.text;

import io.agentsync.model.text.ShellWord;
import java.util.List;
import java.util.function.Supplier;

/**
 * The {@code --store} option of suggested commands. On an ASCII terminal, the escapes of {@link
 * TextEscaper} would make it name another path, so it is given escapes that the shell understands.
 *
 * @param locations returns the values that the option may have; rarely called, so it may read files
 */
public record StoreOption(Supplier<List<String>> locations) {

  public static final StoreOption NONE = new StoreOption(List::of);

  private static final String NAME = "--store ";

  /** Escapes everything beyond ASCII, in such a way that the commands in the text still work. */
  public String inAscii(String text) {
    if (TextEscaper.isPlain(text, false)) {
      return text;
    }
    String working = text;
    if (text.contains(NAME)) {
      for (String location : locations.get()) {
        working =
            working.replace(NAME + ShellWord.of(location), NAME + ShellWord.inAscii(location));
      }
    }
    return TextEscaper.ascii(working);
  }
}
