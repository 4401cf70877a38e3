/**
 * The PostgreSQL engine, which lets agents on several machines share a store. Each store is one
 * database schema, whose tables are defined in {@code schema.sql}. {@link
 * io.agentsync.postgresql.PostgresEngine} explains how to use it.
 *
 * <p>{@code PostgresStore} is the place to start reading. Each process has two connections. {@code
 * Database} runs all reads and writes on the first. {@code ReconnectingLivenessConnection} holds
 * the second, which shows that the process is alive and receives notifications. Both wrap a {@code
 * DatabaseConnection}, which never reconnects, and replace it when it fails.
 */
@NullMarked
package io.agentsync.postgresql;

import org.jspecify.annotations.NullMarked;
