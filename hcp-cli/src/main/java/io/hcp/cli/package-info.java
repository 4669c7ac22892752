/** The command line tool {@code hcp}. Each command is a class, and {@code Session} has what they share. */
@NullMarked
package io.hcp.cli;

import org.jspecify.annotations.NullMarked;
