package io.agentsync.model.report;

import io.agentsync.model.Remedy;
import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.ShellWord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The reader of advice. Readers reach one store by different paths and settings, so each puts the
 * store into the advice for itself.
 *
 * @param store the location that commands name
 * @param description the location as people should read it, and where it came from. Finding that
 *     out may search for a Git repository, so it is asked for only when it is needed.
 * @param isDefault whether the reader's commands would use the store even without {@code --store}
 */
public record Audience(
    Optional<String> store, Optional<Supplier<String>> description, boolean isDefault) {

  /** A reader who is told nothing about the store. */
  public static final Audience ANYONE = new Audience(Optional.empty(), Optional.empty(), true);

  /** Words advice as a remedy, whose command names the store so that it works in any shell. */
  public Remedy remedy(Advice advice) {
    if (needsMethod(advice.action())) {
      return new Remedy(sentence(advice) + " " + line(advice.action()), List.of());
    }
    Remedy remedy = new Remedy(sentence(advice), advice.action().command());
    return advice.hasCommand() && store.isPresent() ? remedy.in(store.get()) : remedy;
  }

  /** Words advice as running text, whose commands name the store only if they have to. */
  public String text(List<Advice> steps) {
    StringBuilder text = new StringBuilder();
    String separator = "";
    for (Advice step : steps) {
      text.append(separator).append(sentence(step));
      if (step.hasCommand()) {
        text.append(' ').append(line(step.action()));
      }
      separator = step.hasCommand() ? "; " : " ";
    }
    return text.toString();
  }

  /** Returns the command of an action for use in running text. */
  public String line(Action action) {
    if (needsMethod(action)) {
      return method(action);
    }
    return (isDefault ? ANYONE : this).remedy(new Advice("", action)).line();
  }

  /** Returns the call in Java that resumes or reopens a job. */
  public static String method(Action action) {
    return action instanceof Action.Reopen reopen
        ? "job.reopen(%s)".formatted(reopen.gatherId().map("\"%s\""::formatted).orElse(""))
        : "job.resume(...)";
  }

  /** Adds the store to the commands in a text that has no actions, such as an engine's advice. */
  public String inCommands(String text) {
    if (isDefault || store.isEmpty()) {
      return text;
    }
    String location = ShellWord.of(Passwords.mask(store.get()));
    return text.replace("sync-diag ", "sync-diag --store " + location + " ");
  }

  /** Returns the same reader, for advice that does not describe the store. */
  public Audience withoutDescription() {
    return new Audience(store, Optional.empty(), isDefault);
  }

  /** No command can reach a store in the memory of another process. */
  private boolean needsMethod(Action action) {
    return (action instanceof Action.Reopen || action instanceof Action.Resume)
        && store.filter(it -> it.startsWith("memory:")).isPresent();
  }

  private String sentence(Advice advice) {
    return advice.action() instanceof Action.CheckStore && description.isPresent()
        ? advice.text() + " This store is " + description.get().get() + "."
        : advice.text();
  }
}
