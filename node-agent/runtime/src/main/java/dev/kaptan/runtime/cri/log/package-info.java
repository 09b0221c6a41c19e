/**
 * Reads, follows and rotates the files that an engine writes the logs of containers to, in the
 * CRI's log format. It never calls the engine.
 */
@NullMarked
package dev.kaptan.runtime.cri.log;

import org.jspecify.annotations.NullMarked;
