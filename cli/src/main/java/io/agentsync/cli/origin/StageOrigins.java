package io.agentsync.cli.origin;

import io.agentsync.cli.digest.FileDigests;
import io.agentsync.cli.digest.WatchedFiles;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notes what the new results of a stage are made from, and has its stored results reviewed. Any
 * thread may {@link #watch} a command.
 */
public final class StageOrigins implements ResultReview {

  /** A command that is running. */
  public interface Watch {

    /** Returns the origin of its result. Call this as soon as the command has ended. */
    Origin end();
  }

  final Invocation call;
  final Stage stage;
  final Optional<OnChange> changed;
  final Optional<ResumeRun> run;
  final Optional<EnvironmentDigest> environment;

  /** Present in the user's default store, which all of that user's projects share. */
  final Optional<String> directory;

  final WatchedFiles files;

  private final NamedPaths paths;

  /** Prepares one call of a stage in a job, given its own {@code --changed}. */
  public StageOrigins(Invocation call, Stage stage, Optional<OnChange> changed) {
    this.call = call;
    this.stage = stage;
    this.changed = changed.or(() -> ResumeRun.passedOn(call));
    this.run = ResumeRun.of(call);
    this.environment = run.map(it -> new EnvironmentDigest(call, it.secret()));
    this.directory =
        call.usesOwnDefaultStore()
            ? run.flatMap(ResumeRun::directory).or(() -> Optional.of(ResumeRun.ownDirectory(call)))
            : Optional.empty();
    this.paths = new NamedPaths(call);
    this.files = new WatchedFiles(call.cacheDirectory(), this::showProgress);
  }

  private void showProgress(FileDigests reading) {
    if (call.messages().showsProgress()) {
      call.console().progress().keepShowing(columns -> reading.progress(), call.charset());
    }
  }

  @Override
  public Decision judge(List<Stored> results) {
    return new ChangeReview(this, results).decision();
  }

  @Override
  public Optional<StageCall> call() {
    return run.map(it -> new StageCall(it.id(), environment.orElseThrow().text()));
  }

  /** Reads the files that all commands name, so that no command's timeout includes that. */
  public void readSharedFiles() {
    List<String> words = stage.words(0);
    List<Path> shared = new ArrayList<>();
    for (int at = 0; at < words.size(); at++) {
      if (!isOfInput(at)) {
        pathOf(words, at).ifPresent(shared::add);
      }
    }
    files.readAll(shared);
    if (!(stage instanceof Stage.Batch)) {
      // The terminal now belongs to the command.
      call.console().progress().hide();
    }
  }

  /** Notes the state of the files that the command for an input names, just before it starts. */
  public Watch watch(int input) {
    List<String> words = stage.words(input);
    Map<Integer, WatchedFiles.Before> before = new HashMap<>();
    for (int at = 0; at < words.size(); at++) {
      Path file = pathOf(words, at).orElse(null);
      if (file != null) {
        before.put(at, files.before(file));
      }
    }
    return () -> {
      Map<Integer, Origin.NamedFile> named = new HashMap<>();
      before.forEach((at, file) -> files.after(file).ifPresent(it -> named.put(at, it)));
      return new Origin(directory, named);
    };
  }

  Optional<Path> pathOf(List<String> words, int at) {
    return at >= words.size() || (stage instanceof Stage.Batch batch && batch.isInput().test(at))
        ? Optional.empty()
        : paths.of(words, at);
  }

  boolean isOfInput(int word) {
    return stage instanceof Stage.Batch batch && batch.ofInput().test(word);
  }
}
