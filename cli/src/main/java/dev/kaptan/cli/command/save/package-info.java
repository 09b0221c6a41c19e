/** The commands that save, restore and move a cluster's state. */
@NullMarked
package dev.kaptan.cli.command.save;

import org.jspecify.annotations.NullMarked;
