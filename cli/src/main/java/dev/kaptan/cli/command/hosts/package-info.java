/** The commands that add hosts and rotate keys. */
@NullMarked
package dev.kaptan.cli.command.hosts;

import org.jspecify.annotations.NullMarked;
