package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.FileReview.Finding;
import io.agentsync.cli.origin.FileReview.Verdict;
import io.agentsync.cli.origin.Mention.AtPath;
import io.agentsync.cli.origin.OnChange.Mode;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.origin.JobWork;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.NamedFile;
import io.agentsync.model.report.Origin.Place;
import io.agentsync.model.report.StageCall;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Notes what the new results of a stage are made from, and has its stored results reviewed. Any
 * thread may {@link #watch} a command.
 */
public final class StageOrigins implements ResultReview {

  /** A command that is running. */
  public interface Watch {

    /** Returns the origin of its result, with its work. Call this as soon as it has ended. */
    Origin end();
  }

  final Stage stage;
  final OnChange changed;
  final Optional<ResumeRun> run;
  final Optional<EnvironmentDigest> environment;
  final Place place;
  final Mentions mentions;
  final Versions versions;

  /** Present for a batch. */
  final Optional<PreviousCommand> previous;

  private final Invocation call;
  private final CallLine line;
  private final boolean hasOwnMode;
  private final WorkNotes notes;
  private final Map<Mention, Boolean> counted = new ConcurrentHashMap<>();
  private volatile boolean hasRunCommands;
  private boolean notedKept;

  /**
   * Prepares one call of a stage in a job.
   *
   * @param changed the stage's own {@code --changed}
   * @param resultsIn lists the results that have been saved in a directory
   */
  public StageOrigins(
      Invocation call,
      Stage stage,
      OnChange changed,
      CallLine line,
      Function<Path, List<Path>> resultsIn) {
    this.call = call;
    this.stage = stage;
    this.line = line;
    this.hasOwnMode = changed.mode().isPresent();
    this.changed = changed.within(ResumeRun.passedOn(call));
    this.run = ResumeRun.of(call);
    this.environment = run.map(it -> new EnvironmentDigest(call, it.secret()));
    this.place = Places.of(call, run);
    this.mentions = new Mentions(call, stage);
    this.versions = new Versions(call, resultsIn);
    this.notes = new WorkNotes(call);
    this.previous =
        stage instanceof Stage.Batch batch
            ? Optional.of(new PreviousCommand(this, batch))
            : Optional.empty();
    changed.exempt().forEach(this::requireMeaningful);
  }

  /** With {@code repeat}, a typo would pay for every result again. */
  private void requireMeaningful(Path exempt) {
    int inputs = stage instanceof Stage.Batch batch ? batch.inputs().size() : 1;
    if (!exempt.toFile().exists()
        && mentions.shared().stream().noneMatch(it -> names(exempt, it))
        && IntStream.range(0, inputs)
            .noneMatch(at -> mentions.of(at).stream().anyMatch(it -> names(exempt, it)))) {
      throw CommandException.usage(
          "--changed keep=FILE names %s, which does not exist, and which the command does not mention; check the name. No command was run."
              .formatted(exempt));
    }
  }

  /** Returns whether the changes of something count, which {@code keep=FILE} can switch off. */
  boolean counts(Mention mention) {
    return changed.exempt().isEmpty()
        || counted.computeIfAbsent(
            mention, any -> changed.exempt().stream().noneMatch(it -> names(it, mention)));
  }

  private boolean names(Path exempt, Mention mention) {
    return (mention instanceof AtPath at && Mentions.isSame(exempt, at.path()))
        || Mentions.resolve(call, mention.name()).filter(exempt::equals).isPresent();
  }

  @Override
  public Decision judge(Records records) {
    versions.refresh();
    Decision decision = new ChangeReview(this, records).decision();
    if (decision instanceof Proceed proceed && changed.is(Mode.REPEAT) && !notedKept) {
      notedKept = true;
      noteKept(
          records.results().stream()
              .filter(it -> it.origin().kept() && !proceed.repeated().contains(it.input()))
              .count());
    }
    return decision;
  }

  private void noteKept(long results) {
    if (results > 0 && !call.quiet() && !call.isInQuietResume()) {
      call.messages().printTrouble(List.of(stopText(Set.of()).ofKept((int) results)));
    }
  }

  JobWork jobWork(Records records) {
    return new JobWork(stage.id(), records.works(), records.job(), notes.ids, versions.files);
  }

  StopText stopText(Set<Integer> renewed) {
    return new StopText(call, stage, line, hasOwnMode, renewed);
  }

  @Override
  public Optional<StageCall> call() {
    return run.map(it -> new StageCall(it.id(), environment.orElseThrow().text()));
  }

  @Override
  public boolean adopts() {
    return previous.isPresent() && changed.is(Mode.KEEP_ALL);
  }

  /** A database or a log changes in the normal course of a batch. */
  @Override
  public Optional<ResultReview> atEnd() {
    if (!hasRunCommands || changed.keeps()) {
      return Optional.empty();
    }
    Set<Mention> edited =
        mentions.shared().stream()
            .filter(it ->
                it instanceof AtPath at
                    && counts(it)
                    && versions.files.wasRewritten(at.path())
                    && !FileReview.isSqlite(at.path()))
            .collect(Collectors.toSet());
    return edited.isEmpty() ? Optional.empty() : Optional.of(new EndReview(edited));
  }

  private final class EndReview implements ResultReview {

    private final Set<Mention> edited;

    EndReview(Set<Mention> edited) {
      this.edited = edited;
    }

    @Override
    public Decision judge(Records records) {
      List<Finding> doubts =
          new FileReview(StageOrigins.this, jobWork(records), records.results(), edited::contains)
              .findings().stream().filter(it -> it.verdict() != Verdict.RUN_AGAIN).toList();
      return doubts.isEmpty()
          ? new Proceed(Set.of(), Map.of(), Map.of())
          : stopText(Set.of()).ofEditDuringBatch(doubts);
    }

    @Override
    public Optional<StageCall> call() {
      return StageOrigins.this.call();
    }
  }

  /** Reads the files that all commands name, so that no command's timeout includes that. */
  public void readSharedFiles() {
    pathsOf(mentions.shared().stream().filter(it -> !counts(it)).toList())
        .forEach(versions.files::skip);
    versions.files.readNew(pathsOf(mentions.shared()));
    if (!(stage instanceof Stage.Batch)) {
      // The terminal now belongs to the command.
      call.console().progress().hide();
    }
  }

  static List<Path> pathsOf(List<Mention> some) {
    List<Path> paths = new ArrayList<>();
    for (Mention each : some) {
      if (each instanceof AtPath at) {
        paths.add(at.path());
      }
    }
    return paths;
  }

  /** Notes the state of all that the command for an input mentions, just before it starts. */
  public Watch watch(int input) {
    hasRunCommands = true;
    List<Mention> all = mentions.of(input);
    List<Supplier<Optional<NamedFile>>> watched = new ArrayList<>();
    all.forEach(it -> watched.add(versions.watch(it, previous.isEmpty() && counts(it))));
    long from = System.currentTimeMillis();
    return () -> {
      long to = System.currentTimeMillis();
      Map<String, NamedFile> files = new HashMap<>();
      List<CommandWork.Write> writes = new ArrayList<>();
      for (int i = 0; i < all.size(); i++) {
        NamedFile file = watched.get(i).get().orElse(null);
        if (file != null) {
          files.put(all.get(i).key(), file);
          if (all.get(i) instanceof AtPath at
              && !file.found().equals(file.left())
              && !Versions.isOfDirectory(file.left())) {
            writes.add(notes.ids.write(at.path(), file.effect(), file.left()));
          }
        }
      }
      return new Origin(
          place,
          files,
          previous.map(it -> it.identify(input)),
          false,
          Optional.of(new CommandWork(notes.run, from, to, writes)));
    };
  }
}
