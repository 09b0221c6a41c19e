/** The commands that give a user access to a cluster, and its images. */
@NullMarked
package dev.kaptan.cli.command.use;

import org.jspecify.annotations.NullMarked;
