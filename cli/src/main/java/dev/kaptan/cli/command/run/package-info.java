/** The commands that start, stop and remove a cluster. */
@NullMarked
package dev.kaptan.cli.command.run;

import org.jspecify.annotations.NullMarked;
