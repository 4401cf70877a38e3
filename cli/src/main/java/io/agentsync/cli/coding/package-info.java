/**
 * Everything for coding clients such as Claude Code: the MCP server in {@code mcp}, and its
 * installation in {@code setup}. Only the subcommands {@code mcp}, {@code setup} and {@code doctor}
 * use these packages, so a reader of anything else can skip them.
 */
package io.agentsync.cli.coding;
