package io.agentsync.internal.synchronizer;

import io.agentsync.WaitObserver;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What the application has chosen for a synchronizer.
 *
 * @param localTime the clock of this process, which keeps working while the store cannot be reached
 * @param audience finds the store's description for messages, which may read files
 * @param resumeVariable the value of {@link Programs#VARIABLE}
 * @param project the working directory, if the store is the one that all of a user's projects share
 * @param onResult receives the result of each wait, with the name of its agent
 * @param observers returns the observers of the waits in a scope
 */
public record SynchronizerSettings(
    TimeSource localTime,
    Duration timeout,
    Duration shutdownGrace,
    boolean sampling,
    String operator,
    Supplier<Audience> audience,
    String resumeVariable,
    Optional<String> project,
    Optional<ResultMapper> resultMapper,
    List<UnaryOperator<Runnable>> decorators,
    Optional<? extends BiConsumer<String, SyncResult>> onResult,
    Function<Scope, List<WaitObserver>> observers) {}
