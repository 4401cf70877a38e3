package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.origin.Mention.AtPath;
import io.agentsync.cli.origin.Mention.Form;
import io.agentsync.internal.machine.InheritedDescriptors;
import io.agentsync.internal.machine.PathSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds what the command lines of a stage mention. The text of a batch's input is never cut into
 * pieces. This class is thread-safe.
 */
final class Mentions {

  /** Takes the place of a batch's placeholder, because no argument can contain it. */
  private static final String INPUT = "\0";

  private static final int LONGEST_PATH = 4_096;
  static final Pattern DESCRIPTOR = Pattern.compile("/(?:dev|proc/self)/fd/(\\d+)");

  private static final Pattern SHELL_OPTION = Pattern.compile("-[a-z]*c");

  /** A word or a piece that may be a path, once an input has been put into it. */
  private record Name(String key, String text, Form form) {

    boolean inText() {
      return form != Form.WORD;
    }
  }

  private final Invocation call;
  private final Stage stage;
  private final OwnCode code;
  private final List<Mention> shared = new ArrayList<>();
  private final List<Name> withInput = new ArrayList<>();

  Mentions(Invocation call, Stage stage) {
    this.call = call;
    this.stage = stage;
    this.code = new OwnCode(call);
    List<String> words = new ArrayList<>(stage.command());
    if (stage instanceof Stage.Batch batch) {
      words.replaceAll(it -> it.replace(batch.placeholder(), INPUT));
    }
    int program = TypedArguments.positionOfProgram(words);
    List<Name> names = new ArrayList<>();
    List<Name> pieces = new ArrayList<>();
    Set<String> programs = new HashSet<>();
    for (int at = 0; at < words.size(); at++) {
      String word = words.get(at);
      boolean searched = at == program && !word.contains("/") && !word.contains(INPUT);
      if (!searched) {
        names.add(new Name(String.valueOf(at), word, Form.WORD));
      }
      List<WordPieces.Piece> all =
          !searched && isFile(nameIn(word)) ? List.of() : WordPieces.of(word);
      boolean isProse =
          all.size() > 1
              && word.chars().anyMatch(Character::isWhitespace)
              && !(at > 0 && SHELL_OPTION.matcher(words.get(at - 1)).matches());
      for (int i = 0; i < all.size(); i++) {
        String piece = all.get(i).text();
        Form form = (isProse || all.get(i).inSentence()) ? Form.PROSE : Form.PIECE;
        if (!searched && (WordPieces.isPath(piece) || piece.contains(INPUT))) {
          pieces.add(new Name(at + "." + i, piece, form));
        }
        if (!piece.contains("/") && !piece.contains(INPUT)) {
          // A prompt may happen to contain the name of a script.
          addCode(at, i, piece, !isProse, programs);
        }
      }
    }
    names.addAll(pieces);
    Set<Object> seen = new HashSet<>();
    for (Name name : names) {
      if (!name.text().contains(INPUT)) {
        add(name, name.text(), false, seen, shared);
      } else if (!name.text().equals(INPUT) || !readsFiles()) {
        withInput.add(name);
      }
    }
  }

  private void addCode(int word, int piece, String name, boolean mayRun, Set<String> seen) {
    code.function(name)
        .ifPresent(it -> shared.add(new Mention.Function(word + "f" + piece, name, it)));
    if (mayRun && seen.add(name)) {
      code.script(name)
          .ifPresent(it -> shared.add(new AtPath(word + "p" + piece, name, it, false, Form.WORD)));
    }
  }

  private boolean isFile(String name) {
    return resolve(call, name).filter(it -> it.toFile().isFile()).isPresent();
  }

  /** The contents of such an input are already part of its worker's name. */
  private boolean readsFiles() {
    return stage instanceof Stage.Batch batch
        && !batch.inputs().isEmpty()
        && batch.inputs().getFirst().contents().isPresent();
  }

  /** Returns what all commands of the stage mention. */
  List<Mention> shared() {
    return shared;
  }

  /** Returns what the command for the input at a position mentions. */
  List<Mention> of(int input) {
    return of(input, any -> true);
  }

  /** Does the same, but may leave out what has none of some keys. */
  List<Mention> of(int input, Predicate<String> keys) {
    if (!(stage instanceof Stage.Batch batch) || !mentionsInput(keys)) {
      return shared;
    }
    String text = batch.inputs().get(input).text();
    List<Mention> all = new ArrayList<>(shared);
    Set<Object> seen = new HashSet<>();
    for (Name name : withInput) {
      if (text.length() <= (name.inText() ? WordPieces.LONGEST : LONGEST_PATH)) {
        add(name, name.text().replace(INPUT, text), true, seen, all);
      }
    }
    return all;
  }

  private boolean mentionsInput(Predicate<String> keys) {
    for (Name name : withInput) {
      if (keys.test(name.key())) {
        return true;
      }
    }
    return false;
  }

  /** Whole words come first, so a piece is added only for a path that no word has. */
  private void add(Name name, String text, boolean ofInput, Set<Object> seen, List<Mention> to) {
    if (name.inText() && !WordPieces.isPath(text)) {
      return;
    }
    String given = name.inText() ? text : nameIn(text);
    Path path = (name.inText() ? resolveAsShell(call, text) : resolve(call, given)).orElse(null);
    if (path == null || (!seen.add(path.normalize()) && name.inText())) {
      return;
    }
    if (PathSyntax.isOfKernel(path)) {
      Matcher descriptor = DESCRIPTOR.matcher(given);
      // The commands of a batch inherit no descriptors.
      if (descriptor.matches() && !(stage instanceof Stage.Batch)) {
        to.add(
            new Mention.Descriptor(
                name.key(), given, InheritedDescriptors.isReadablePipe(descriptor.group(1))));
      }
    } else if (!given.isEmpty() && !code.isInstalled(path)) {
      to.add(new AtPath(name.key(), given, path, ofInput, name.form()));
    }
  }

  /** Returns the value in {@code --option=VALUE}, or else the whole word. */
  private static String nameIn(String word) {
    return word.startsWith("-") ? word.substring(word.indexOf('=') + 1) : word;
  }

  /** Returns the absolute path for a name, unless no file can have that name. */
  static Optional<Path> resolve(Invocation call, String name) {
    try {
      return name.length() > LONGEST_PATH || name.contains(INPUT)
          ? Optional.empty()
          : Optional.of(call.directory().toAbsolutePath().resolve(name));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Does the same for a name whose {@code ~/} no shell has expanded yet. */
  static Optional<Path> resolveAsShell(Invocation call, String name) {
    return name.startsWith("~/")
        ? call.home().flatMap(it -> resolve(call, it + name.substring(1)))
        : resolve(call, name);
  }

  static boolean isSame(Path one, Path other) {
    try {
      return one.normalize().equals(other.normalize())
          || (one.toFile().exists() && other.toFile().exists() && Files.isSameFile(one, other));
    } catch (IOException gone) {
      return false;
    }
  }
}
