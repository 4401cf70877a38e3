package io.agentsync.internal.restart;

import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.model.Moment;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** What {@link RestartRule} knows about processes. It has to be read after the generation. */
public interface RestartFacts {

  /** Returns the life of a session. An expired one is alive if its process has reconnected. */
  SessionLife lifeOf(String session);

  /** Returns the life of the session or process that a registration names. */
  SessionLife lifeOf(Registration registration);

  Optional<Moment> startOf(String session);

  /** Returns whether a session has recorded its end, which a killed process cannot do. */
  boolean hasEndedProperly(String session);

  /** Returns whether a session belongs to the callers' process. */
  boolean isOwn(String session);

  /** Returns whether the callers' process has created a {@code SynchronizedAgent} with a name. */
  boolean hasObjectFor(String agent);

  /** Returns an agent's registrations, oldest first. */
  List<RegistrationPeriod> registrationsOf(String agent);

  /** Returns the last heartbeat of a registration. */
  Moment lastSeen(String agent, Registration registration);

  /** Announces agents, so that they can be read together. */
  default void prefetch(Collection<String> agents) {}
}
