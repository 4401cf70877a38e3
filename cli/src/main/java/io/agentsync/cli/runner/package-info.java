/**
 * Runs users' commands. {@code CommandRun} runs one as an agent, for {@code exec} and {@code step},
 * and {@code BatchRunner} runs the commands of {@code fanout}. {@code ErrorLine} finds the error in
 * what a failed command has printed.
 */
@NullMarked
package io.agentsync.cli.runner;

import org.jspecify.annotations.NullMarked;
