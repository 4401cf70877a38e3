/**
 * Runs the commands of {@code exec} and {@code step}. {@code CommandRun} runs one as an agent,
 * {@code OutputRelay} captures what it prints, and {@code ErrorLine} finds the error in that
 * output.
 */
@NullMarked
package io.agentsync.cli.runner;

import org.jspecify.annotations.NullMarked;
