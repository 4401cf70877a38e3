/**
 * The benchmark behind {@code scripts/bench}. It compares agent-sync with other barriers, or with
 * an earlier revision of itself.
 *
 * <p>{@code Driver} defines the workloads. Each {@code Contender} starts the worker processes for
 * one {@code Peer}, which is one barrier implementation, and {@code Comparison} measures the
 * contenders in turn. {@code DbosWorkload} compares whole jobs with DBOS Transact, whose side is in
 * the module {@code benchmark/dbos}. {@code FanoutWorkload} compares batches of commands with GNU
 * parallel. {@code ArrivalCost} is a separate regression check that {@code scripts/check speed}
 * runs.
 */
@NullMarked
package io.agentsync.benchmark;

import org.jspecify.annotations.NullMarked;
