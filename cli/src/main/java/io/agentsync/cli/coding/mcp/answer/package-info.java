/** Words the responses of the MCP tools for a model, which has tools instead of commands. */
@NullMarked
package io.agentsync.cli.coding.mcp.answer;

import org.jspecify.annotations.NullMarked;
