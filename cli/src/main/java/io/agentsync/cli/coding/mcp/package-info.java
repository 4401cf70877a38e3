/**
 * The Model Context Protocol (MCP) server behind {@code sync-diag mcp}, which lets coding agents
 * use sync points as tools.
 *
 * <p>Start with {@code McpServer}, which reads JSON-RPC messages and dispatches them. {@code
 * McpProtocol} handles the handshake and lists the tools, and {@code AgentTools} runs them. The
 * tool descriptions that models read are in the resource {@code tools.json}. Arrivals are kept in
 * the store, so an agent can resume its wait after a cancelled call or a server restart.
 */
@NullMarked
package io.agentsync.cli.coding.mcp;

import org.jspecify.annotations.NullMarked;
