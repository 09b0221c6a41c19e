/** Starts, finds, pauses and stops the processes of a cluster from the command line. */
@NullMarked
package dev.kaptan.standalone.lifecycle;

import org.jspecify.annotations.NullMarked;
