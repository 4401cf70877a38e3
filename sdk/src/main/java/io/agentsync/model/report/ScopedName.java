package io.agentsync.model.report;

import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Collection;

/** Identifies a sync point or an agent in a whole store. An agent outside jobs has no scope. */
public record ScopedName(String id, Scope scope) {

  /** Returns the name of an agent that takes part in a scope. All runs share their agents. */
  public static ScopedName ofAgent(String id, Scope scope) {
    return new ScopedName(id, registryOf(scope));
  }

  /** Returns the scope in which the agents of a scope are registered. */
  public static Scope registryOf(Scope scope) {
    return scope.isJob() ? scope : Scope.NONE;
  }

  /** Returns text such as {@code build}, {@code build (run 7)} or {@code build (job 7)}. */
  public String label() {
    return id + place();
  }

  /** Returns the {@link #label} of an agent. */
  public Text asAgent() {
    return Text.of(Text.agent(id).in(scope), place());
  }

  private String place() {
    return scope.run().isEmpty() ? "" : " (" + scope.noun() + " " + scope.run().get() + ")";
  }

  /** Returns text such as {@code build (3 jobs, 2 runs)}, for an ID that several scopes use. */
  public static String label(String id, Collection<Scope> scopes) {
    long jobs = scopes.stream().filter(Scope::isJob).count();
    return id + " (" + Phrases.counts(jobs, "job", scopes.size() - jobs, "run") + ")";
  }

  // Written by hand, because the JVM takes milliseconds to link the generated methods.
  @Override
  public boolean equals(Object other) {
    return other instanceof ScopedName name && id.equals(name.id) && scope.equals(name.scope);
  }

  @Override
  public int hashCode() {
    return 31 * scope.hashCode() + id.hashCode();
  }
}
