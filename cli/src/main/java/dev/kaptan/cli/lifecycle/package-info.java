/** Starts, finds, pauses and stops the processes of a cluster from the command line. */
@NullMarked
package dev.kaptan.cli.lifecycle;

import org.jspecify.annotations.NullMarked;
