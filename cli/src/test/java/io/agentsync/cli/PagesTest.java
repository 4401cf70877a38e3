package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.agentsync.cli.command.CommandTree;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.ProgressLine;
import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;

/** Links, commands, options, tables and versions in the documentation are correct. */
@Tag("needs-time")
class PagesTest {

  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]+");
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)+");
  private static final Pattern THREAD = Pattern.compile("\"(agent-sync-[a-z]+)\"");

  static List<Page> all() {
    return Page.all();
  }

  static List<Page> forUsers() {
    return Page.forUsers();
  }

  @ParameterizedTest
  @MethodSource("all")
  void linksLeadSomewhere(Page page) {
    for (String link : page.links()) {
      String[] parts = link.split("#", 2);
      Path target =
          parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]).normalize();
      assertThat(target).as("%s: %s", page, link).exists();
      if (parts.length == 2) {
        Page other = Page.of(Page.ROOT.relativize(target).toString());
        assertThat(other.anchors()).as("%s: %s", page, link).contains(parts[1]);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("forUsers")
  void commandsInExamplesAreValid(Page page) {
    for (String command : typed(page)) {
      assertThatCode(() -> parse(command)).as("%s: %s", page, command).doesNotThrowAnyException();
    }
  }

  /** A command within a sentence may leave out its required arguments. */
  @ParameterizedTest
  @MethodSource("forUsers")
  void commandsInTextAreValid(Page page) {
    for (String command : mentioned(page)) {
      try {
        parse(command);
      } catch (MissingParameterException e) {
        assertThat(e).as("%s: %s", page, command).hasMessageStartingWith("Missing required");
      } catch (RuntimeException e) {
        throw new AssertionError("%s: %s".formatted(page, command), e);
      }
    }
  }

  /**
   * By default, systemd stops the rest of the unit, which makes the kill look like a clean stop.
   */
  @Test
  void systemdUnitsContinueAfterAKillForLackOfMemory() {
    assertThat(Page.all().stream().flatMap(page -> page.blocks().stream()).map(Page.Block::lines))
        .filteredOn(lines -> lines.contains("[Service]"))
        .isNotEmpty()
        .allMatch(lines -> lines.contains("OOMPolicy=continue"));
  }

  @Test
  void commandsAreFound() {
    assertThat(typed(Page.of("docs/getting-started.md")))
        .contains("sync-diag --diagnose", "sync-diag excuse 'draft#2' editor -q");
  }

  @ParameterizedTest
  @MethodSource("forUsers")
  void optionsExist(Page page) throws IOException {
    Set<String> known = new HashSet<>(optionsOfTheBenchmark());
    // Options of git, Codex, Node and systemctl.
    known.addAll(
        List.of(
            "--date", "--format", "--no-daemon", "--permission", "--require", "--import", "--now"));
    // Options of scripts/situations and scripts/check.
    known.addAll(List.of("--record", "--ci"));
    // Options whose values are masked in errors.
    known.addAll(List.of("--password", "--api-key"));
    // An option of Java.
    known.add("--enable-native-access");
    // Options of GNU parallel.
    known.addAll(List.of("--retries", "--joblog", "--resume-failed", "--results"));
    // Options of the cluster autoscaler and of dumb-init.
    known.addAll(List.of("--max-graceful-termination-sec", "--single-child"));
    CommandSpec root = tree(new GlobalOptions()).getCommandSpec();
    known.addAll(names(root));
    for (CommandLine subcommand : root.subcommands().values()) {
      known.addAll(names(subcommand.getCommandSpec()));
      known.addAll(List.of(subcommand.getCommandSpec().aliases()));
    }
    Stream<String> blocks = page.blocks().stream().flatMap(block -> block.lines().stream());
    assertThat(Stream.concat(page.spans().stream(), blocks).flatMap(PagesTest::options))
        .as("options in %s", page)
        .isSubsetOf(known);
  }

  private static Set<String> optionsOfTheBenchmark() throws IOException {
    return options(Files.readString(Page.ROOT.resolve("scripts/bench")))
        .collect(Collectors.toSet());
  }

  @Test
  void versionsAreThoseOfTheBuild() throws IOException {
    String pom = Files.readString(Page.ROOT.resolve("pom.xml"));
    String text =
        Files.readString(Page.ROOT.resolve("docs/java.md"))
            + Files.readString(Page.ROOT.resolve("docs/reference/library.md"));
    String version = "<version>" + between(pom, "<version>", "</version>") + "</version>";
    assertThat(Page.ROOT.resolve("README.md"))
        .content()
        .contains(version, "<version>" + between(pom, "<slf4j.version>", "<") + "</version>");
    assertThat(text)
        .contains(version)
        .contains("jackson-databind-" + between(pom, "<jackson.version>", "<") + ".jar")
        .contains("agent-sync-sdk:" + between(pom, "<version>", "</version>"))
        .contains("slf4j-simple:" + between(pom, "<slf4j.version>", "<"))
        .contains("jspecify-" + between(pom, "<jspecify.version>", "<") + ".jar")
        .contains("slf4j-api-" + between(pom, "<slf4j.version>", "<") + ".jar");
  }

  @Test
  void everyThreadIsInTheTable() throws IOException {
    Set<String> listed = new TreeSet<>(Page.of("docs/internals/runtime.md").spans());
    listed.removeIf(span -> !span.matches("agent-sync-(?!sdk)[a-z]+"));
    assertThat(listed).isNotEmpty().isEqualTo(inSources(THREAD));
  }

  private static Set<String> inSources(Pattern pattern) throws IOException {
    Set<String> found = new TreeSet<>();
    for (String source : sources()) {
      pattern.matcher(source).results().forEach(match -> found.add(match.group(1)));
    }
    return found;
  }

  private static List<String> sources() throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> sources = Files.walk(Page.ROOT.resolve("sdk/src/main/java"))) {
      for (Path source : sources.filter(file -> file.toString().endsWith(".java")).toList()) {
        texts.add(Files.readString(source));
      }
    }
    return texts;
  }

  private static List<String> typed(Page page) {
    return commands(page.blocks().stream().flatMap(block -> block.lines().stream()));
  }

  private static List<String> mentioned(Page page) {
    return commands(page.spans().stream());
  }

  private static List<String> commands(Stream<String> lines) {
    return lines
        .flatMap(line -> Arrays.stream(line.split(" # | 2?>|;| &|\\|\\|?|\\* {2}", -1)))
        .map(text -> text.strip().replaceFirst("^\\$ ", "").replaceFirst("^scripts/", ""))
        .filter(text -> text.matches("sync-diag( \\S.*)?"))
        .toList();
  }

  private static void parse(String command) {
    GlobalOptions options = new GlobalOptions();
    CommandLine line = tree(options);
    List<String> words =
        WORD.matcher(command)
            .results()
            .map(MatchResult::group)
            .map(word -> word.replaceAll("[\"']", ""))
            // In the description of a subcommand, D stands for any duration.
            .map(word -> word.equals("D") ? "5m" : word)
            .skip(1)
            .toList();
    Format.check(
        options, line.parseArgs(ArgumentRewriter.rewrite(line, words).toArray(String[]::new)));
  }

  private static CommandLine tree(GlobalOptions options) {
    OutputStream nowhere = OutputStream.nullOutputStream();
    return CommandTree.of(
        new Console(
            InputStream.nullInputStream(),
            nowhere,
            nowhere,
            false,
            false,
            StandardCharsets.UTF_8,
            Map.of(),
            Path.of(""),
            Optional.empty(),
            new ProgressLine(nowhere, _ -> {})),
        options);
  }

  private static Set<String> names(CommandSpec spec) {
    Set<String> names = new HashSet<>();
    spec.options().forEach(option -> names.addAll(List.of(option.names())));
    return names;
  }

  private static Stream<String> options(String text) {
    return OPTION.matcher(text).results().map(MatchResult::group);
  }

  private static String between(String text, String from, String to) {
    int start = text.indexOf(from) + from.length();
    return text.substring(start, text.indexOf(to, start));
  }
}
