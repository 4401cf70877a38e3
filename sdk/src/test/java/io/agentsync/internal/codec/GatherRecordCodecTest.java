package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.EndRules;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.GatherRecord.Evidence;
import io.agentsync.internal.syncpoint.GatherRecord.GiveUp;
import io.agentsync.internal.syncpoint.GatherRecord.Inputs;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.internal.syncpoint.InputChanges;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Domain;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversion of the records of a gather to JSON and back, and their published schema. */
class GatherRecordCodecTest {

  private static final PublishedSchema SCHEMA = PublishedSchema.of("gather-record");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Moment AT =
      new Moment(
          Instant.parse("2026-01-31T12:00:00.123Z"),
          Optional.of(new Domain("boot", Optional.of("402"))),
          987_654_321L);

  private static final ResultReference REFERENCE =
      new ResultReference("k3v9", 300_000, 0xFFFF_FFFFL, -7, true, "a \"b\"", List.of());

  private static final Origin ORIGIN =
      new Origin(
          new Origin.Place(Optional.of("/home"), Optional.of("/srv"), Optional.of("")),
          Map.of(
              "1", NamedFile.read("ab"),
              "2", new NamedFile("", "~cd", Effect.CREATED),
              "3.0", new NamedFile("ab", "cd", Effect.APPENDED),
              "3p1", new NamedFile("ab", "cd", Effect.REWRITTEN),
              "4", NamedFile.read("|")),
          Optional.of("0123"),
          true,
          Optional.of(
              new CommandWork(
                  9, 1, 2, List.of(new CommandWork.Write("aa", "bb", Effect.CREATED, "cd")))));

  static Stream<GatherRecord> records() {
    Object payload = Map.of("topics", List.of("a \"b\"\n", true));
    return Stream.of(
        new Start("o", "w", Optional.empty(), false, Task.UNKNOWN, AT),
        new MadeFrom("o", "w", ORIGIN, AT),
        new MadeFrom("o", "w", Origin.of(new CommandWork(0, 1, 2, List.of())), AT),
        new Deliver("o", "w", SyncRecordCodec.payload("w", payload), 29, Optional.empty(), AT),
        new Deliver("o", "w", Optional.empty(), 0, Optional.empty(), AT),
        failed(WorkerFailure.reported("no \"data\"")),
        failed(WorkerFailure.threw(new IOException("disk"))),
        failed(WorkerFailure.exited(-1, "exited")),
        new Lead(
            "o",
            "lead",
            Optional.of("s"),
            new GatherPlan(Set.of("a", "b"), 2, Optional.of(1), TIMEOUT),
            AT),
        new Lead(
            "o",
            "lead",
            Optional.empty(),
            new GatherPlan(Set.of(), 5, Optional.empty(), TIMEOUT),
            AT),
        new Lose("o", 1, "w", Optional.of("s"), "it died", AT),
        new Lose("o", 1, "w", Optional.empty(), "it died", AT),
        new Evidence("o", "w", Optional.of(CauseFacts.of(CauseKind.DIED, Set.of("w"))), AT),
        new Collect("o", 1, "lead", Optional.empty(), AT),
        new Collect("o", 2, "lead", Optional.empty(), AT),
        new Lose("o", 3, "w", Optional.empty(), "it died", AT),
        new Start(
            "o",
            "w",
            Optional.empty(),
            true,
            new GatherRecord.Task(Optional.of("docs/a b.txt"), Optional.of("7k2m9x4qhd0c"), true),
            AT),
        new Lead(
            "o",
            "lead",
            Optional.empty(),
            new GatherPlan(
                Set.of(),
                3,
                Optional.of(2),
                Duration.ofSeconds(5),
                new EndRules(
                    true,
                    true,
                    Optional.of(Duration.ofSeconds(2)),
                    Optional.of(Duration.ofSeconds(3)))),
            AT),
        new Lead(
            "o",
            "lead",
            Optional.empty(),
            new GatherPlan(Set.of("a", "b"), 2, Optional.empty(), TIMEOUT),
            false,
            true,
            true,
            Optional.of(true),
            new InputChanges(List.of(1, 0), Map.of("a", "1.txt")),
            true,
            AT),
        new Inputs("o", 1, "lead", new InputChanges(List.of(1, 0), Map.of()), AT),
        new Inputs("o", 2, "lead", new InputChanges(List.of(), Map.of("a", "\"é\"", "b", "")), AT),
        new GiveUp("o", "w", "d", AT),
        new Reopen("o", 2, Optional.of("d"), "operator", Set.of(), Reopen.Why.REQUESTED, AT),
        new Reopen(
            "o", 2, Optional.empty(), "operator", Set.of("a", "b"), Reopen.Why.REQUESTED, AT),
        new Deliver(
            "o",
            "w",
            SyncRecordCodec.payload("w", 1),
            1,
            Optional.empty(),
            AT,
            ErrorDetail.NONE,
            true),
        new Deliver("o", "w", Optional.of(REFERENCE), REFERENCE.size(), Optional.empty(), AT),
        new Discard("o", "last", AT),
        failed(WorkerFailure.reported(Limit.RESULT.words())),
        failed(ResultLimits.JOURNAL_FULL.failure()),
        failed(ResultLimits.JOURNAL_FULL),
        new GatherRecord.Carry(
            failed(StoredFailure.at(Limit.RESULT, WorkerFailure.reported("in other words"))),
            Optional.empty(),
            false));
  }

  @ParameterizedTest
  @CsvSource({
    "its result did not fit: all results together are limited to 16 MiB, JOURNAL",
    "its result did not fit: all results together are limited to 2 GiB, ATTEMPT",
    "because the results have reached this store's limit of 16 MiB in all. Split, JOURNAL",
    "because the results have reached their limit of 2 GiB in all. Split, ATTEMPT",
    "but one result is limited to 16 MiB. Store, RESULT"
  })
  void g10_theFailureOfAnEarlierVersionIsJudgedByItsMessage(String message, Limit limit)
      throws Exception {
    WorkerFailure failure = WorkerFailure.reported(message);
    String earlier = encode(failed(failure)).replace(",\"limit\":\"NONE\"", "");

    assertThat(decode(earlier)).isEqualTo(failed(StoredFailure.at(limit, failure)));
  }

  @Test
  void anOrdinaryFailureSpendsNoBytesOnTheLimit() {
    assertThat(encode(failed(WorkerFailure.reported("no data")))).doesNotContain("limit");
  }

  private static Deliver failed(WorkerFailure failure) {
    return failed(StoredFailure.of(failure));
  }

  private static Deliver failed(StoredFailure failure) {
    return new Deliver("o", "w", Optional.empty(), 0, Optional.of(failure), AT);
  }

  @ParameterizedTest
  @MethodSource("records")
  void j04_aRecordIsReadAsItWasWritten(GatherRecord record) throws Exception {
    assertThat(decode(encode(record))).isEqualTo(record);
  }

  @ParameterizedTest
  @MethodSource("records")
  void j04_anotherLayoutAndUnknownFieldsChangeNothing(GatherRecord record) throws Exception {
    assertThat(decode("{ \"new\": [1], " + encode(record).substring(1))).isEqualTo(record);
  }

  @ParameterizedTest
  @MethodSource("records")
  void theSchemaAcceptsWrittenRecords(GatherRecord record) {
    SCHEMA.assertAccepts(encode(record));
  }

  @ParameterizedTest
  @MethodSource("records")
  void j05_aTornRecordIsDamaged(GatherRecord record) {
    String whole = encode(record);
    for (int length = 1; length < whole.length(); length++) {
      assertDamaged(whole.substring(0, length));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'kind':'start'",
        "'kind':'start','agent':'../w'",
        "'kind':'deliver','agent':'w','bytes':-1",
        "'kind':'deliver','agent':'w','bytes':'many'",
        "'kind':'deliver','agent':'w','failure':'text'",
        "'kind':'deliver','agent':'w','failure':{}",
        "'kind':'gather','agent':'l','timeoutMillis':1",
        "'kind':'gather','agent':'l','timeoutMillis':1,'workers':[]",
        "'kind':'gather','agent':'l','timeoutMillis':1,'workers':['w'],'expect':1",
        "'kind':'gather','agent':'l','timeoutMillis':1,'expect':0",
        "'kind':'gather','agent':'l','timeoutMillis':1,'expect':1,'atLeast':0",
        "'kind':'gather','agent':'l','timeoutMillis':0,'expect':1",
        "'kind':'gather','agent':'l','expect':1",
        "'kind':'lose','agent':'w'",
        "'kind':'deliver','agent':'w','value':{}",
        "'kind':'deliver','agent':'w','value':{'id':'../a','crc':1,'hash':1,'begins':''}",
        "'kind':'reopen','attempt':2,'actor':'a','drop':['../w']",
        "'kind':'evidence'",
        "'kind':'collect'",
        "'kind':'discard'"
      })
  void j05_theCodecAndTheSchemaRefuseAnInvalidField(String fields) {
    assertDamaged(line(fields));
    SCHEMA.assertRefuses(line(fields));
  }

  @Test
  void j05_aPlanThatNeedsMoreResultsThanWorkersIsDamaged() {
    assertDamaged(line("'kind':'gather','agent':'l','timeoutMillis':1,'expect':2,'atLeast':3"));
  }

  @Test
  void g11_anUnknownCauseDoesNotDamageItsRecord() throws Exception {
    assertThat(decode(line("'kind':'evidence','agent':'w','cause':{'kind':'NEW'}")))
        .isInstanceOfSatisfying(Evidence.class, it -> assertThat(it.cause()).isEmpty());
  }

  /** The record counts for a version that skips the field, so it has to count here too. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1",
        "{'order':1}",
        "{'order':[0,0]}",
        "{'order':[1,2]}",
        "{'order':[-1,'a']}",
        "{'names':{'a':1}}"
      })
  void job14_invalidInputsDoNotDamageTheirRecord(String inputs) throws Exception {
    String lead = "'kind':'gather','agent':'l','workers':['a','b'],'timeoutMillis':1";

    assertThat(decode(line(lead + ",'inputs':" + inputs))).isEqualTo(decode(line(lead)));
  }

  @Test
  void g17_aReferenceKeepsEveryField() throws Exception {
    Deliver record = new Deliver("o", "w", Optional.of(REFERENCE), 1, Optional.empty(), AT);

    assertThat(((Deliver) decode(encode(record))).payload())
        .get()
        .hasToString(REFERENCE.toString());
  }

  private static String line(String fields) {
    return ("{" + fields + ",'op':'o','at':'2026-01-31T12:00:00Z'}").replace('\'', '"');
  }

  private static void assertDamaged(String line) {
    assertThatThrownBy(() -> decode(line)).as(line).isInstanceOf(DamagedRecordException.class);
  }

  private static String encode(GatherRecord record) {
    return new String(SyncRecordCodec.encode(record), UTF_8);
  }

  private static SyncRecord decode(String line) throws Exception {
    return SyncRecordCodec.decode(line.getBytes(UTF_8));
  }
}
