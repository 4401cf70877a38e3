/**
 * Helper classes shared by this project's engines: parsing location settings, describing sessions,
 * encoding notifications and pruning history. They are not public API, and third-party engines must
 * not depend on them.
 */
@NullMarked
package io.agentsync.internal.engine;

import org.jspecify.annotations.NullMarked;
