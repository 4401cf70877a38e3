/**
 * JUnit 6 tests that every storage engine must pass. Each contract is an interface whose default
 * methods are the tests, so an engine's test class only has to say how to open a store.
 *
 * <p>Start with {@link io.agentsync.testkit.JournalStoreContract}, which tests a store within one
 * process, and {@link io.agentsync.testkit.SynchronizerContract}, which tests it through the public
 * API. An engine that processes can share must also pass {@link
 * io.agentsync.testkit.MultiProcessContract} and {@link io.agentsync.testkit.TortureContract}.
 *
 * <p>{@link io.agentsync.testkit.HistoryChecker}, {@link io.agentsync.testkit.ServerPorts} and
 * {@link io.agentsync.testkit.ManualTime} help you write failure tests of your own.
 */
@NullMarked
package io.agentsync.testkit;

import org.jspecify.annotations.NullMarked;
