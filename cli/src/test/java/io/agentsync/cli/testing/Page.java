package io.agentsync.cli.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed page of the documentation.
 *
 * @param prose all lines outside of blocks
 * @param blocks the blocks of code
 */
public record Page(Path file, List<String> prose, List<Block> blocks) {

  public static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
  private static final Pattern JAVA_CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+)");
  private static final Pattern NAMED_FILE =
      Pattern.compile("^(?:#|//) (\\w+\\.(?:java|py|sh|mjs))");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");

  /**
   * A fenced block with its language, or an indented block.
   *
   * @param spansAfter the code spans in the prose between this block and the next
   */
  public record Block(String language, List<String> lines, List<String> spansAfter) {
    public String text() {
      return String.join("\n", lines) + "\n";
    }

    /** Returns the name under which a reader saves the block, if it is a whole program. */
    public Optional<String> fileName() {
      return switch (language) {
        case "java" ->
            Stream.concat(
                    found(NAMED_FILE, text()),
                    found(JAVA_CLASS, text()).map(name -> name + ".java"))
                .findFirst();
        case "python", "sh", "js" -> found(NAMED_FILE, text()).findFirst();
        default -> Optional.empty();
      };
    }
  }

  public static Page of(String name) {
    return of(ROOT.resolve(name));
  }

  /** Returns the pages for users: the README and the pages that it links. */
  public static List<Page> forUsers() {
    return Stream.concat(
            Stream.of("README.md", "CONTRIBUTING.md").map(ROOT::resolve), pagesIn("docs"))
        .map(Page::of)
        .toList();
  }

  public static List<Page> all() {
    return Stream.concat(
            forUsers().stream().map(Page::file),
            Stream.of("ARCHITECTURE.md", "CHANGELOG.md", "shared-state/README.md")
                .map(ROOT::resolve))
        .map(Page::of)
        .toList();
  }

  private static Stream<Path> pagesIn(String directory) {
    try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
      return files.filter(file -> file.toString().endsWith(".md")).sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Page of(Path file) {
    List<String> prose = new ArrayList<>();
    List<Block> blocks = new ArrayList<>();
    List<String> block = null;
    boolean fenced = false;
    for (String line : lines(file)) {
      if (line.startsWith("```")) {
        fenced = !fenced;
        block = fenced ? open(blocks, line.substring(3)) : null;
      } else if (fenced) {
        block.add(line);
      } else if (line.startsWith("    ")) {
        block = block == null ? open(blocks, "") : block;
        block.add(line.strip());
      } else {
        block = null;
        prose.add(line);
        if (!blocks.isEmpty()) {
          found(SPAN, line).forEach(blocks.get(blocks.size() - 1).spansAfter()::add);
        }
      }
    }
    return new Page(file, prose, blocks);
  }

  private static List<String> open(List<Block> blocks, String language) {
    List<String> lines = new ArrayList<>();
    blocks.add(new Block(language, lines, new ArrayList<>()));
    return lines;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the source of the program that a reader saves under this name. */
  public String program(String fileName) {
    return blocks.stream()
        .filter(block -> block.fileName().equals(Optional.of(fileName)))
        .findFirst()
        .orElseThrow()
        .text();
  }

  public List<Block> blocks(String language) {
    return blocks.stream().filter(block -> block.language().equals(language)).toList();
  }

  /** Returns the code spans within the text. */
  public List<String> spans() {
    return prose.stream().flatMap(line -> found(SPAN, line)).toList();
  }

  /** Returns the targets of its links, except those to the web. */
  public List<String> links() {
    return prose.stream()
        .flatMap(line -> found(LINK, line))
        .filter(link -> !link.startsWith("http"))
        .toList();
  }

  /** Returns the anchors of its sections. */
  public List<String> anchors() {
    return prose.stream()
        .filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^a-z0-9 -]", "").replace(' ', '-'))
        .toList();
  }

  private static Stream<String> found(Pattern pattern, String line) {
    return pattern.matcher(line).results().map((MatchResult match) -> match.group(1));
  }

  @Override
  public String toString() {
    return ROOT.relativize(file).toString();
  }
}
