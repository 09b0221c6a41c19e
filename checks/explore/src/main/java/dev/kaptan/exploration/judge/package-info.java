/**
 * Maps the runs so far to the next run or a verdict. It does no I/O, starts no thread and reads no
 * clock.
 */
@NullMarked
package dev.kaptan.exploration.judge;

import org.jspecify.annotations.NullMarked;
