package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.ShortPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the text, the JSON and the stored causes of every situation with a recording. {@code
 * scripts/situations --record} renews the recordings, and {@code -Dagentsync.situations=REGEX}
 * selects some of them by name.
 */
@NeedsProc
@Tag("needs-time")
class RecordedSituationsTest {

  private static final boolean WRITE = Boolean.getBoolean("agentsync.situations.write");
  private static final Path RECORDED = Path.of("src/test/resources/situations");
  private static final Path ACTUAL = Path.of("target/situations");

  @TempDir(factory = ShortPath.class)
  private Path directory;

  @Test
  void everySituationGetsItsRecordedAnswers() throws Exception {
    String topics = System.getProperty("agentsync.situations", ".*");
    List<Situation> situations =
        Situation.all().stream().filter(each -> each.topic().matches(topics)).toList();

    Map<Situation, String> answers = SituationsTest.forEach(situations, this::answers);

    Map<String, String> files = new TreeMap<>();
    situations.forEach(
        each -> files.merge(fileOf(each), answers.getOrDefault(each, ""), String::concat));
    Path target = Files.createDirectories(WRITE ? RECORDED : ACTUAL);
    List<String> changed = new ArrayList<>();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(target.resolve(file.getKey()), file.getValue());
      if (!file.getValue().equals(recorded(file.getKey()))) {
        changed.add(file.getKey());
      }
    }
    assertThat(files).as("the recordings that match %s", topics).isNotEmpty();
    assertThat(changed)
        .as("changed answers; see: diff -ru cli/%s cli/%s", RECORDED, ACTUAL)
        .isEmpty();
  }

  private String answers(Situation situation) {
    try {
      Path store = Files.createTempDirectory(directory, "");
      return "=== " + situation.title() + "\n" + SituationTranscript.of(situation, store);
    } catch (Exception | AssertionError e) {
      throw new AssertionError("cannot make the situation: " + situation.title(), e);
    }
  }

  private static String fileOf(Situation situation) {
    return situation.topic() + ".txt";
  }

  private static String recorded(String name) throws IOException {
    Path file = RECORDED.resolve(name);
    return Files.exists(file) ? Files.readString(file) : "";
  }
}
