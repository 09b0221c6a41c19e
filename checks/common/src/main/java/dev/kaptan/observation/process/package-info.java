/** Runs programs that find no cluster but the one that they are given. */
@NullMarked
package dev.kaptan.observation.process;

import org.jspecify.annotations.NullMarked;
