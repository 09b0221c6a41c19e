/** The commands that examine a cluster and its host. */
@NullMarked
package dev.kaptan.cli.command.troubleshoot;

import org.jspecify.annotations.NullMarked;
