package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Contexts;
import io.agentsync.Gathers;
import io.agentsync.internal.agent.Deliveries;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.model.StoryLine;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.FreeText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplayNamesTest extends SyncJobTestBase {

  private final Gathers gathers = job.synchronizer().gathers();
  private final Deliveries deliveries = new Deliveries(Contexts.of(job.synchronizer()));

  private Map<String, String> names() {
    StoredGathers stored = Contexts.of(job.synchronizer()).gathers();
    return stored
        .reader()
        .read(stored.journal("g"), it -> Map.copyOf(it.displayNames()))
        .orElseThrow();
  }

  private String stored(String name) {
    deliveries.courier("g", "a").shownAs(FreeText.displayName(name)).start();
    return names().getOrDefault("a", "");
  }

  @Test
  void startsInOneAppendKeepTheirOwnNames() {
    Courier.startAll(
        List.of(deliveries.courier("g", "a").shownAs("第一章.txt"), deliveries.courier("g", "b")));

    assertThat(names()).isEqualTo(Map.of("a", "第一章.txt"));
  }

  @Test
  void aNameOutlastsItsAttempt() throws Exception {
    stored("a.txt");
    gathers.fail("g", "a", WorkerFailure.reported("broken"));
    var _ = gathers.gather("g", "lead", String.class).from("a").awaitOutcome();

    job.reopen("g");

    assertThat(names()).containsEntry("a", "a.txt");
  }

  @Test
  void aLongNameKeepsBothEnds() {
    assertThat(stored("docs/" + "x".repeat(500) + "/7.txt"))
        .hasSize(200)
        .startsWith("docs/")
        .endsWith("/7.txt");
  }

  @Test
  void secretsAreMasked() {
    assertThat(stored("https://me:hunter2secret@example.com/a")).doesNotContain("hunter2secret");
  }

  /** The release before errors were masked in these forms has stored the same names. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          A_KEY=%s          | A-KEY-MADEUP42MADEUP42MA-6ppetvs58m5m | A_KEY=%s
          Authorization: %s | Authorization-MADEUP42MA-ntc7rjtmqkwz | Authorization: %s
          ['--token', '%s'] | token-MADEUP42MADEUP42MA-bvms5v4qkyb0 | ['--token', '%s']
          xapp-1-A0-1-%s    | xapp-1-A0-1-MADEUP42MADE-fnp3xtrh0nva | xapp-1-A0-1-%s
          abc8Q~%s          | abc8Q-MADEUP42MADEUP42MA-mjqwdjrpvfy4 | abc8Q~%s
          api_org_%s        | api-org-MADEUP42MADEUP42-71ccmc389jsa | api_org_%s
          password=%s       | password-kmv7nv71tqd7                 | password=***
          """)
  void theMaskingOfErrorsChangesNoName(String input, String worker, String shown) throws Exception {
    String key = "MADEUP42".repeat(4);

    var _ =
        job.fanOut("g", List.of(input.replace("%s", key)), String.class, (me, it) -> "")
            .namedBy(it -> it)
            .await();

    assertThat(names()).isEqualTo(Map.of(worker, shown.replace("%s", key)));
  }

  @Test
  void controlCharactersAreEscaped() {
    assertThat(stored("a\n\033[2Jb")).doesNotContain("\n", "\033").endsWith("[2Jb");
  }

  @Test
  void theStoryShowsTheName() {
    stored("a.txt");

    assertThat(job.synchronizer().story("g").lines())
        .extracting(StoryLine::meaning)
        .contains("started its work on a.txt");
  }
}
