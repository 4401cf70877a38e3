/** The causes of waits as typed values, without words, and their stored form. */
@NullMarked
package io.agentsync.internal.diagnosis.reason;

import org.jspecify.annotations.NullMarked;
