/** Shell words, free text, and payloads as objects. Not for other modules. */
@NullMarked
package io.agentsync.model.text;

import org.jspecify.annotations.NullMarked;
