/** Decides when a cluster has settled. It does no I/O and reads no clock. */
@NullMarked
package dev.kaptan.observation.settling;

import org.jspecify.annotations.NullMarked;
