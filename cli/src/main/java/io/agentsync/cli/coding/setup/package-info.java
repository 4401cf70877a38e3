/**
 * Installs the MCP server, the hooks and the skill in the settings of a coding client such as
 * Claude Code, for {@code sync-diag setup}, and checks them for {@code sync-diag doctor}.
 *
 * <p>{@code ClientSetup} plans the changes, {@code SetupPlan} applies all of them or none, and
 * {@code ClientCheckup} runs the checks. The settings files belong to the user, so the editors in
 * this package change only what setup wrote and preserve every other character, including comments.
 */
@NullMarked
package io.agentsync.cli.coding.setup;

import org.jspecify.annotations.NullMarked;
