/** Shell words, free text, masked passwords, and the values of payloads. Not for other modules. */
@NullMarked
package io.agentsync.model.text;

import org.jspecify.annotations.NullMarked;
