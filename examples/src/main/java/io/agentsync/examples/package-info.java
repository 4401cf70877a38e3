/**
 * Small programs that show how to use the library. Run {@code scripts/example} to list them, and
 * {@code scripts/example NAME} to run one.
 *
 * <p>Start with {@link io.agentsync.examples.QuickStartAgent}, which is one agent in its own
 * process. {@code PipelineAgent}, {@code Processor}, {@code ReviewLoop} and {@code TeamMember} also
 * run one agent per process. The other examples run all their agents in one JVM, so that a single
 * command shows the whole pattern.
 */
@NullMarked
package io.agentsync.examples;

import org.jspecify.annotations.NullMarked;
