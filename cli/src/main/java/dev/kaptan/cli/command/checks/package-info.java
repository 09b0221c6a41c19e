/** The commands that test an upgrade or an operator. */
@NullMarked
package dev.kaptan.cli.command.checks;

import org.jspecify.annotations.NullMarked;
