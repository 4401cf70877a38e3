package io.agentsync.testkit;

import org.junit.jupiter.api.Timeout;

/**
 * Tests an engine through the public API: sync points, runs, phases, gathers, jobs, the registry
 * and the activity of agents. The test class implements only {@code location()}, which returns a
 * separate store location for each test.
 */
@Timeout(60)
public interface SynchronizerContract
    extends SyncPointContract,
        RunContract,
        PhasesContract,
        GatherContract,
        JobContract,
        LargeResultContract,
        RegistryContract,
        ActivityContract {}
