/** Generates the terminal help, the manual page and the completion scripts from the parser. */
@NullMarked
package io.agentsync.cli.help;

import org.jspecify.annotations.NullMarked;
