/**
 * Reads, follows and rotates container log files in the CRI log format. It never calls the engine.
 */
@NullMarked
package dev.kaptan.runtime.cri.log;

import org.jspecify.annotations.NullMarked;
