/** The clock that all machines of a store share, which is the clock of the store's server. */
@NullMarked
package io.agentsync.internal.clock;

import org.jspecify.annotations.NullMarked;
