package io.agentsync.reruns;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.internal.origin.FileStamp;
import io.agentsync.model.SyncOutcome;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contents of the files in the inputs of Java's stages (JOB-16). */
@Timeout(60)
class InputFilesTest {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private interface Program {
    Object run(SyncJob job) throws Exception;
  }

  private record Task(Path own, Path shared) {}

  private final AgentSynchronizer sync =
      AgentSynchronizer.builder().store("memory://" + UUID.randomUUID()).build();

  /** The contents that the workers of the last run have read. */
  private final List<String> read = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;
  private Path a;
  private Path b;
  private boolean resumes = true;

  @BeforeEach
  void writeFiles() throws IOException {
    a = Files.writeString(directory.resolve("a.md"), "a");
    b = Files.writeString(directory.resolve("b.md"), "b");
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private Object run(Program program) throws Exception {
    read.clear();
    try (SyncJob job = sync.job("j")) {
      return resumes ? job.resume(lead -> program.run(job)) : program.run(job);
    }
  }

  /** Runs a program before and after an edit of a file. */
  private Object runAround(Path edited, Program program) throws Exception {
    run(program);
    Files.writeString(edited, "edited");
    return run(program);
  }

  private String read(Agent me, Path file) throws IOException {
    String text = Files.readString(file);
    read.add(text);
    return text;
  }

  private String format(Agent me, Path file) throws IOException {
    Files.writeString(file, read(me, file) + "!");
    return "done";
  }

  private List<String> each(SyncJob job, String id, FanOut.Worker<Path, String> worker)
      throws InterruptedException {
    return job.fanOut(id, List.of(a, b), String.class, worker).await().list();
  }

  private List<String> readBoth(SyncJob job) throws InterruptedException {
    return each(job, "read", this::read);
  }

  /** Runs a stage whose workers share a file, one after the other. */
  private Program sharing(Path shared, FanOut.Worker<Task, String> worker) {
    List<Task> tasks = List.of(new Task(a, shared), new Task(b, shared));
    return job -> job.fanOut("g", tasks, String.class, worker).atATime(1).await().list();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void job16_onlyTheEditedFileIsReadAgain(boolean insideResume) throws Exception {
    resumes = insideResume;

    assertThat(runAround(a, this::readBoth)).isEqualTo(List.of("edited", "b"));
    assertThat(read).containsExactly("edited");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void job16_aStepFindsAFileAnywhereInItsInput(boolean insideResume) throws Exception {
    resumes = insideResume;
    Object input = Map.of("files", Set.of(a.toFile(), b.toFile()));

    assertThat(
            runAround(b, job -> job.step("s", input, String.class, LIMIT, (me, it) -> read(me, b))))
        .isEqualTo("edited");
  }

  @Test
  void job16_aWorkerWithoutAResultIsRepeatedToo() throws Exception {
    FanOut.Worker<Path, Void> worker =
        (me, it) -> {
          read(me, it);
          return null;
        };

    runAround(a, job -> job.fanOut("g", List.of(a, b), Void.class, worker).await());

    assertThat(read).containsExactly("edited");
  }

  @Test
  void job16_theStagesAfterARepeatedWorkerFollow() throws Exception {
    Program program =
        job -> job.step("sum", readBoth(job), String.class, LIMIT, (me, it) -> it.toString());

    assertThat(runAround(a, program)).isEqualTo("[edited, b]");
  }

  @Test
  void job16_anEditJustBeforeARunIsNotTakenForALaterStages() throws Exception {
    Program program =
        job -> {
          for (Path file : List.of(a, b)) {
            String text = job.step("read", file, String.class, LIMIT, this::read);
            job.step("sum", List.of(file.toString(), text), String.class, LIMIT, (me, it) -> "");
          }
          return "done";
        };
    run(program);
    Files.writeString(a, "first");
    Files.writeString(b, "second");

    run(program);

    assertThat(read).containsExactly("first", "second");
  }

  @Test
  void job16_aKeyReplacesTheContents() throws Exception {
    runAround(
        a, job -> job.fanOut("g", List.of(a), String.class, this::read).keyedBy(it -> it).await());

    assertThat(read).isEmpty();
  }

  @Test
  void job16_aTouchedOrDeletedFileRepeatsNothing() throws Exception {
    run(this::readBoth);
    Files.setLastModifiedTime(a, FileTime.from(Instant.now().plusSeconds(5)));
    Files.delete(b);

    assertThat(run(this::readBoth)).isEqualTo(List.of("a", "b"));
    assertThat(read).isEmpty();
  }

  @Test
  void job16_aFileThatItsWorkerHasWrittenCanBeCorrected() throws Exception {
    runAround(a, job -> each(job, "format", this::format));

    assertThat(read).isEmpty();
  }

  @Test
  void job16_aFileThatTheProgramCreatesAfterwardRepeatsNothing() throws Exception {
    Path out = directory.resolve("out");

    runAround(out, sharing(out, (me, it) -> read(me, it.own())));

    assertThat(read).isEmpty();
  }

  @Test
  void job16_anEditOfASharedFileRepeatsEveryWorker() throws Exception {
    Path prompt = Files.writeString(directory.resolve("prompt"), "old");

    runAround(prompt, sharing(prompt, (me, it) -> read(me, it.shared())));

    assertThat(read).containsExactly("edited", "edited");
  }

  @Test
  void job16_aSharedLogIsAnOutput() throws Exception {
    Path log = Files.writeString(directory.resolve("log"), "old");

    runAround(
        log,
        sharing(log, (me, it) -> "" + Files.writeString(log, read(me, it.own()), CREATE, APPEND)));

    assertThat(read).isEmpty();
  }

  private Object readAndFormat(SyncJob job) throws InterruptedException {
    return List.of(readBoth(job), each(job, "format", this::format));
  }

  @Test
  void job16_whatALaterStageHasLeftRepeatsNothing() throws Exception {
    run(this::readAndFormat);
    run(this::readAndFormat);

    assertThat(read).isEmpty();
  }

  @Test
  void job16_anEditAfterALaterStageCounts() throws Exception {
    runAround(a, this::readAndFormat);

    assertThat(read).containsExactly("edited");
  }

  @Test
  void job16_aLaterStageNeedNotHaveTheFileInItsInput() throws Exception {
    Program program =
        job -> job.step("fix", readBoth(job), String.class, LIMIT, (me, it) -> format(me, a));
    run(program);
    run(program);

    assertThat(read).isEmpty();
  }

  @Test
  void job16_theWritesOfAFailedWorkerAreKnown() throws Exception {
    FanOut.Worker<Path, String> failing =
        (me, it) -> {
          throw new IOException(format(me, it));
        };
    run(job ->
        List.of(readBoth(job), job.fanOut("f", List.of(a), String.class, failing).awaitOutcome()));

    assertThat(run(this::readBoth)).isEqualTo(List.of("a", "b"));
  }

  @Test
  void job16_aLaterStageMayHaveAnotherFileInItsInput() throws Exception {
    Program program =
        job ->
            List.of(
                readBoth(job), job.step("s", b, String.class, LIMIT, (me, it) -> format(me, a)));
    run(program);
    run(program);

    assertThat(read).isEmpty();
  }

  @Test
  void job16_theNextRoundOfAnEarlierStageIsALaterStage() throws Exception {
    Program program =
        job -> {
          for (int round = 1; round <= 3; round++) {
            job.step("write", List.of(round, a), String.class, LIMIT, (me, it) -> format(me, a));
            job.step("review", List.of(round, a), String.class, LIMIT, (me, it) -> read(me, a));
          }
          return "";
        };
    run(program);
    run(program);

    assertThat(read).isEmpty();
  }

  @Test
  void job16_theStageThatReplacesAnOutputNeedNotHaveItInItsInput() throws Exception {
    FanOut.Worker<Path, String> copy = (me, it) -> "" + Files.writeString(b, read(me, a));

    runAround(
        a,
        job ->
            List.of(
                job.step("copy", a, String.class, LIMIT, copy),
                job.step("format", b, String.class, LIMIT, this::format)));

    assertThat(b).hasContent("edited!");
  }

  @Test
  void job16_anOutputThatAnEarlierStageHasReplacedIsWorkedOnAgain() throws Exception {
    FanOut.Worker<Task, String> copy = (me, it) -> "" + Files.writeString(b, read(me, a));

    runAround(
        a,
        job ->
            List.of(
                job.step("copy", new Task(a, b), String.class, LIMIT, copy),
                job.step("format", b, String.class, LIMIT, this::format)));

    assertThat(b).hasContent("edited!");
  }

  @Test
  void job16_aResultWithoutAnOriginIsReused_andNoticesTheNextEdit() throws Exception {
    // The file has to be older than the stage by more than a tick of the clock.
    LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    run(job ->
        job.fanOut("read", List.of(a, b), String.class, this::read).keyedBy(it -> it).await());

    run(this::readBoth);
    assertThat(read).isEmpty();
    Files.writeString(a, "edited");

    run(this::readBoth);

    assertThat(read).containsExactly("edited");
  }

  @Test
  void job16_aResultThatHasReplacedAnUnreadableOneNoticesAnEdit() throws Exception {
    run(job -> job.fanOut("g", List.of(a), String.class, this::read).await());
    Program lengths =
        job ->
            job.fanOut("g", List.of(a), Integer.class, (me, it) -> read(me, it).length())
                .await()
                .list();

    assertThat(runAround(a, lengths)).isEqualTo(List.of("edited".length()));
  }

  @Test
  void otherInputsAreStillRefusedOutsideResume() throws Exception {
    resumes = false;
    run(this::readBoth);
    Files.writeString(a, "edited");

    assertThat(
            run(job ->
                job.fanOut("read", List.of(a), String.class, this::read)
                    .awaitOutcome()
                    .result()
                    .outcome()))
        .isEqualTo(SyncOutcome.MISMATCH);
  }

  @Test
  void job16_aFileInAnotherFileSystemCounts() throws Exception {
    try (FileSystem zip =
        FileSystems.newFileSystem(directory.resolve("all.zip"), Map.of("create", "true"))) {
      a = Files.writeString(zip.getPath("a.md"), "zipped");
      Files.setLastModifiedTime(a, FileTime.from(Instant.EPOCH));
      run(this::readBoth);
      Files.writeString(a, "edited");
      // Otherwise, the stage may wait for a clock that counts whole seconds.
      Files.setLastModifiedTime(a, FileTime.from(Instant.EPOCH));

      assertThat(run(this::readBoth)).isEqualTo(List.of("edited", "b"));
    }
  }

  @Test
  void job16_aDirectoryOrADeviceIsNeverRead() throws Exception {
    List<Path> inputs = List.of(directory, Path.of("/dev/zero"));

    runAround(a, job -> job.fanOut("g", inputs, String.class, (me, it) -> read(me, a)).await());

    assertThat(read).isEmpty();
  }

  @Test
  void job16_anEditOfALargeFileCountsEvenIfItKeepsSizeAndTime() throws Exception {
    Files.writeString(a, "x".repeat(FileStamp.SMALLEST));
    FileTime modified = Files.getLastModifiedTime(a);
    run(this::readBoth);
    Files.writeString(a, "y".repeat(FileStamp.SMALLEST));
    Files.setLastModifiedTime(a, modified);

    run(this::readBoth);

    assertThat(read).singleElement().asString().startsWith("y");
  }

  @Test
  @NeedsProc
  void job16_aReplayDoesNotReadALargeFile() throws Exception {
    int size = 4 << 20;
    Files.write(a, new byte[size]);
    assumeTrue(FileStamp.of(a).isPresent(), "needs a file system with change times");
    run(this::readBoth);
    long before = bytesReadByThisThread();

    run(this::readBoth);

    assertThat(bytesReadByThisThread() - before).isLessThan(size);
  }

  private static long bytesReadByThisThread() throws IOException {
    String line = Files.readAllLines(Path.of("/proc/thread-self/io")).getFirst();
    return Long.parseLong(line.substring("rchar: ".length()));
  }

  @Test
  @NeedsProc
  void job16_theProgramKeepsItsLockOnAnInput() throws Exception {
    try (FileChannel channel = FileChannel.open(a, WRITE);
        var _ = channel.lock()) {
      run(job -> each(job, "g", (me, it) -> "unread"));

      assertThat(Path.of("/proc/locks"))
          .content()
          .contains(":" + Files.getAttribute(a, "unix:ino") + " ");
    }
  }
}
