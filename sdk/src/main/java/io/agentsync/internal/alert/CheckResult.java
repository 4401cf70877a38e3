package io.agentsync.internal.alert;

import io.agentsync.model.Problem;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Survey;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The facts and the verdict of one health check.
 *
 * @param troubled the survey's agents, without the failures that are too old to count
 * @param vanished finds the failures since a time whose waits or programs have been retried or
 *     cleaned up, and adds what it cannot read to a collection
 * @param succeeded finds the agents whose latest run has finished cleanly, with the time at which
 *     that run began
 */
public record CheckResult(
    Instant now,
    Health verdict,
    Survey found,
    List<AgentTrouble> troubled,
    List<AgentEntry> registered,
    Collection<Problem> unreadable,
    BiFunction<Instant, Collection<Problem>, List<Incident>> vanished,
    Function<Set<ScopedName>, Map<ScopedName, Instant>> succeeded) {}
