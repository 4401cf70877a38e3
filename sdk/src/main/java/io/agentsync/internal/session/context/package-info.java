/** What all parts of a session share: the store, the clocks, the IDs and the limits. */
@NullMarked
package io.agentsync.internal.session.context;

import org.jspecify.annotations.NullMarked;
