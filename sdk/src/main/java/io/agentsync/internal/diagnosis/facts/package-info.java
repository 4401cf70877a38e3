/**
 * What is known about a wait and its agents at one moment. The {@code evidence} package collects
 * it.
 */
@NullMarked
package io.agentsync.internal.diagnosis.facts;

import org.jspecify.annotations.NullMarked;
