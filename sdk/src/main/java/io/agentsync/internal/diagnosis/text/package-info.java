/**
 * Puts causes into words. {@code CauseText} supplies the grammar, each topic of reasons has a class
 * named {@code ...Text}, and {@code Remedies} adds the repairs.
 */
@NullMarked
package io.agentsync.internal.diagnosis.text;

import org.jspecify.annotations.NullMarked;
