package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.model.Gathered;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NamedByTest extends SyncJobTestBase {

  record Chapter(String title, String text) {}

  private static final Chapter INTRO = new Chapter("Intro", "hello");
  private static final Chapter END = new Chapter("End", "bye");

  private Gathered<String> review(UnaryOperator<FanOut<Chapter, String>> options, Chapter... all)
      throws InterruptedException {
    return job.resume(lead ->
        options
            .apply(job.fanOut("g", List.of(all), String.class, (me, it) -> echo(me, it.text())))
            .await());
  }

  private Gathered<String> byTitle(Chapter... all) throws InterruptedException {
    return review(it -> it.namedBy(Chapter::title), all);
  }

  @Test
  void aWorkersNameBeginsWithTheGivenName() throws Exception {
    assertThat(byTitle(INTRO).workers()).singleElement().asString().startsWith("Intro-");
  }

  @Test
  void theWholeNameIsStoredForDisplay() throws Exception {
    byTitle(new Chapter("第一章", "hello"));

    assertThat(
            InternalAccess.admin(job.synchronizer())
                .reports()
                .stage("g")
                .orElseThrow()
                .displayNames()
                .values())
        .containsExactly("第一章");
  }

  @Test
  void job10_addingOrChangingNamesRepeatsNothing() throws Exception {
    review(it -> it, INTRO, END);
    ran.clear();

    byTitle(INTRO, END);
    review(it -> it.namedBy(Chapter::text), INTRO, END);

    assertThat(ran).isEmpty();
  }

  @Test
  void job10_anEditedInputRunsAgain() throws Exception {
    byTitle(INTRO, END);
    ran.clear();

    assertThat(byTitle(new Chapter("Intro", "edited"), END).list())
        .containsExactly("edited", "bye");
    assertThat(ran).containsExactly("edited");
  }

  @Test
  void inputsWithTheSameNameKeepTheirOwnResults() throws Exception {
    assertThat(byTitle(INTRO, new Chapter("Intro", "other")).list())
        .containsExactly("hello", "other");
  }

  @Test
  void aKeyStillIdentifiesANamedInput() throws Exception {
    UnaryOperator<FanOut<Chapter, String>> both =
        it -> it.keyedBy(Chapter::title).namedBy(Chapter::text);
    review(both, INTRO);

    assertThat(review(both, new Chapter("Intro", "edited")).list()).containsExactly("hello");
  }

  @Test
  void aSecretDoesNotReachTheStoredName() throws Exception {
    byTitle(new Chapter("https://me:hunter2@a.b", ""));

    assertThat(
            InternalAccess.admin(job.synchronizer())
                .reports()
                .stage("g")
                .orElseThrow()
                .displayNames()
                .values())
        .containsExactly("https://me:***@a.b");
  }

  @Test
  void aSecretDoesNotReachTheWorkersName() throws Exception {
    assertThat(byTitle(new Chapter("https://me:hunter2@a.b", "")).workers())
        .noneMatch(it -> it.contains("hunter2"));
  }
}
