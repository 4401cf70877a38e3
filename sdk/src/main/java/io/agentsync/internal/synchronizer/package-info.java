/**
 * What an open synchronizer consists of. The packages that run agents, gathers and jobs get a
 * {@code ScopeContext}, and never a public class. Only {@code WaitObserver} is used from the API.
 */
@NullMarked
package io.agentsync.internal.synchronizer;

import org.jspecify.annotations.NullMarked;
