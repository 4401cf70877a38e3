/** What the engines of this project share. Not for users, nor for other engines. */
@NullMarked
package io.agentsync.internal.engine;

import org.jspecify.annotations.NullMarked;
