/**
 * What the state of a sync point and the state of an agent have in common. Their interface lets the
 * {@code follow} package read, close and rotate both kinds of journal with the same code.
 */
@NullMarked
package io.agentsync.internal.state;

import org.jspecify.annotations.NullMarked;
