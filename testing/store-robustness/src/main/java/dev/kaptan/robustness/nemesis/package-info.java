/** Plans faults from a seed and injects them. */
@NullMarked
package dev.kaptan.robustness.nemesis;

import org.jspecify.annotations.NullMarked;
