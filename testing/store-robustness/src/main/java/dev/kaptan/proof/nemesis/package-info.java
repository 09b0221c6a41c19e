/** Plans faults from a seed and injects them. */
@NullMarked
package dev.kaptan.proof.nemesis;

import org.jspecify.annotations.NullMarked;
