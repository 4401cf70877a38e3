/**
 * Runs users' commands. {@code CommandRun} runs one as an agent, for {@code exec} and {@code step},
 * and {@code BatchRunner} runs the commands of {@code fanout} and, through {@code MemberRunner}, of
 * {@code phases}. {@code BlockingNode} keeps Node from cutting its output, by the means that {@code
 * NodeStart} chooses, and {@code CutCheck} notices if it has. {@code ErrorLine} finds the error in
 * what a failed command has printed.
 */
@NullMarked
package io.agentsync.cli.runner;

import org.jspecify.annotations.NullMarked;
