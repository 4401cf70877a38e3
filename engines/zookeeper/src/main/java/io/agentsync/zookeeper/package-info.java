/**
 * The ZooKeeper engine, which lets agents on several machines share a store. Each store is a
 * subtree of an Apache ZooKeeper ensemble, and Apache Curator maintains the connection. {@link
 * io.agentsync.zookeeper.ZooKeeperEngine} explains how to use it.
 *
 * <p>{@code ZooKeeperStore} is the place to start reading. All requests go through {@code
 * EnsembleClient}, and {@code ZnodePaths} defines the layout of the znodes.
 */
@NullMarked
package io.agentsync.zookeeper;

import org.jspecify.annotations.NullMarked;
