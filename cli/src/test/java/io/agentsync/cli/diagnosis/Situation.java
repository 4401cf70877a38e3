package io.agentsync.cli.diagnosis;

import io.agentsync.internal.machine.PlatformLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A situation of {@code situations.txt}, which explains the format.
 *
 * @param title what has happened
 * @param topic the file in which its answers are recorded
 * @param kind the cause that has to come first; empty if all is well, or without a label
 * @param agents the agents that have to be named as the cause
 * @param lines the lines below its label
 */
record Situation(String title, String topic, String kind, String agents, List<String> lines) {

  /** The forms in which a cause reaches people and programs. */
  enum Form {
    LASTING,
    OWN,
    ENDED,
    LATER,
    JSON
  }

  boolean broken() {
    return !kind.isEmpty();
  }

  boolean healthy() {
    return topic.equals("healthy");
  }

  List<String> steps() {
    return lines.stream()
        .filter(line -> !line.matches("(then|aside|without|fix|never|way) .*"))
        .toList();
  }

  /** Returns the rest of each line that begins with a word. */
  List<String> after(String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .toList();
  }

  boolean has(Form form) {
    return !lists("without", form.name());
  }

  boolean concerns(String syncId) {
    return !lists("aside", syncId);
  }

  private boolean lists(String word, String item) {
    return after(word).stream().anyMatch(line -> List.of(line.split(" ", -1)).contains(item));
  }

  /** Returns whether a cause is the one of the label. */
  boolean isCausedBy(JsonNode cause) {
    boolean passed = cause.path("over").asBoolean(false) && kind.matches("BUSY|DEADLINE_NEAR");
    String named =
        cause.path("agents").valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
    return cause.path("kind").asString("").equals(passed ? "DEADLINE_PASSED" : kind)
        && List.of(agents.split("/", -1)).contains(named.isEmpty() ? "-" : named);
  }

  /** Returns the situations that say what the right diagnosis is. */
  static List<Situation> labeled() throws IOException {
    return all().stream().filter(each -> each.broken() || each.healthy()).toList();
  }

  /** Returns all situations of the file. */
  static List<Situation> all() throws IOException {
    List<Situation> all = new ArrayList<>();
    try (InputStream file = Situation.class.getResourceAsStream("/situations.txt")) {
      for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (line.matches("(broken|healthy|recorded) .*")) {
          all.add(begin(line));
        } else if (!line.isBlank() && !line.startsWith("#")) {
          all.get(all.size() - 1).lines().add(line.strip());
        }
      }
    }
    if (PlatformLimits.ofPlatform().isPresent()) {
      // Only the code for Linux recognizes a suspended Java agent.
      all.removeIf(each -> each.kind().equals("STOPPED"));
    }
    return all;
  }

  private static Situation begin(String line) {
    String[] parts = line.split(" \\| ", 2);
    String[] label = parts[0].split(" ", -1);
    if (!label[0].equals("broken")) {
      return new Situation(parts[1], label[label.length - 1], "", "", new ArrayList<>());
    }
    String topic = label[1].toLowerCase(Locale.ROOT).replace('_', '-');
    return new Situation(parts[1], topic, label[1], label[2], new ArrayList<>());
  }
}
