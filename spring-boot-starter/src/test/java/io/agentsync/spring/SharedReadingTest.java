package io.agentsync.spring;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.model.StoreException;
import io.agentsync.spring.SharedReading.Surveyed;
import io.agentsync.spring.SharedReading.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a probe gets, and what it costs the store. */
@Timeout(60)
class SharedReadingTest {

  private final ScriptedReads store = new ScriptedReads();

  /** Lets time pass, and returns the name of the survey that a probe then gets, or the error. */
  private String probeAfter(Duration time) {
    store.advance(time);
    SharedReading.State state = store.reading.get();
    return state instanceof Surveyed it
        ? it.found().causes().get(0)
        : ((Unavailable) state).error();
  }

  private String probe() {
    return probeAfter(Duration.ZERO);
  }

  private void surveysTake(Duration time) {
    store.duringSurvey = () -> store.advance(time);
  }

  private void surveysFailAfter(Duration time) {
    store.duringSurvey =
        () -> {
          store.advance(time);
          throw new StoreException("store", "is damaged", null);
        };
  }

  private void leaveASurveyHanging() {
    probe();
    store.holdSurvey();
    probeAfter(ofHours(1));
  }

  @Test
  void nothingIsReadUntilSomeoneAsks() {
    assertThat(store.smallReads + store.surveys).isZero();
  }

  @Test
  void aProbeDoesNotWaitForALaterSurvey() {
    leaveASurveyHanging();
    assertThat(probe()).isEqualTo("survey 1");

    store.held.remove().run();
    assertThat(probe()).isEqualTo("survey 2");
  }

  @Test
  void noSurveyStartsWhileOneIsRunning() {
    leaveASurveyHanging();
    assertThat(probeAfter(ofHours(1))).isEqualTo("survey 1");
  }

  @Test
  void aReadingIsDatedFromItsEnd() {
    surveysTake(ofSeconds(13));
    leaveASurveyHanging();

    assertThat(((Surveyed) store.reading.get()).age()).isEqualTo(ofHours(1));
  }

  @ParameterizedTest
  @CsvSource({"PT0.01S, PT5S", "PT13S, PT260S", "PT1H, PT10M"})
  void thePauseDependsOnHowLongTheLastSurveyTook(Duration took, Duration pause) {
    surveysTake(took);
    probe();

    assertThat(probeAfter(pause.minusNanos(1))).isEqualTo("survey 1");
    assertThat(probeAfter(Duration.ofNanos(1))).isEqualTo("survey 2");
  }

  @Test
  void anOutageAndItsEndAreReportedDuringALongPause() {
    surveysTake(ofSeconds(13));
    probe();

    store.reachable = false;
    assertThat(probeAfter(ofSeconds(1))).contains("is gone");
    store.reachable = true;
    assertThat(probeAfter(ofSeconds(1))).isEqualTo("survey 1");
  }

  @Test
  void theSmallReadNoticesThatADirectoryCannotBeRead(@TempDir Path directory) throws IOException {
    Path location = directory.resolve("store");
    try (AgentSynchronizer sync = AgentSynchronizer.open(location.toString())) {
      ServiceHealth.requireReachable(InternalAccess.admin(sync));
      Files.createSymbolicLink(location, location);

      assertThatThrownBy(() -> ServiceHealth.requireReachable(InternalAccess.admin(sync)))
          .isInstanceOf(StoreException.class);
    }
  }

  @Test
  void aSilentStoreIsReportedWhileASurveyHangs() {
    leaveASurveyHanging();
    store.holdSmallRead(ReachabilityCheck.TIMEOUT);

    assertThat(probeAfter(ofSeconds(1))).contains("has not responded for 5");
  }

  @Test
  void smallReadsDoNotPileUpOnASilentStore() {
    store.holdSmallRead(ReachabilityCheck.TIMEOUT);
    probe();
    probeAfter(ofHours(1));

    assertThat(store.smallReads).isZero();
  }

  @Test
  void theReasonForAnOutageIsKeptWhileTheNextSmallReadHangs() {
    store.reachable = false;
    probe();
    store.holdSmallRead(ReachabilityCheck.TIMEOUT_IN_OUTAGE);

    assertThat(probeAfter(ofSeconds(1))).contains("is gone");
  }

  @Test
  void oneFailedSurveyKeepsTheLastReading() {
    probe();
    surveysFailAfter(ofSeconds(5));

    assertThat(probeAfter(ofHours(1))).isEqualTo("survey 1");
  }

  @Test
  void aSecondFailedSurveyFollowsSoon_andIsReported() {
    probe();
    surveysFailAfter(ofSeconds(5));
    probeAfter(ofHours(1));

    assertThat(probeAfter(ofSeconds(1))).contains("is damaged");
  }

  @Test
  void surveysThatKeepFailingGetTheFullPause() {
    surveysFailAfter(ofSeconds(5));
    probe();
    probeAfter(ofSeconds(1));
    probeAfter(ofSeconds(99));

    assertThat(store.surveys).isEqualTo(2);
  }

  @Test
  void anOutageEndsThePauseAfterFailedSurveys() {
    surveysFailAfter(ofSeconds(5));
    probe();
    probeAfter(ofSeconds(1));
    store.reachable = false;
    probeAfter(ofSeconds(1));
    store.reachable = true;
    surveysTake(Duration.ZERO);

    assertThat(probeAfter(ofSeconds(1))).isEqualTo("survey 3");
  }

  @Test
  void anErrorIsReported_andDoesNotStopTheSurveys() {
    store.duringSurvey =
        () -> {
          throw new NoClassDefFoundError("Driver");
        };
    assertThat(probe()).contains("NoClassDefFoundError", "Driver");

    surveysTake(Duration.ZERO);
    assertThat(probeAfter(ofSeconds(1))).isEqualTo("survey 2");
  }

  @Test
  void afterClosingTheLastReadingRemains() {
    probe();
    store.reading.close();

    assertThat(probeAfter(ofHours(1))).isEqualTo("survey 1");
  }

  @Test
  void afterClosingNoFirstSurveyIsAwaited() {
    store.reading.close();
    assertThat(probe()).contains("shutting down");
  }
}
