/** Runs robustness tests: rounds of traffic and faults, each checked before the next begins. */
@NullMarked
package dev.kaptan.robustness.run;

import org.jspecify.annotations.NullMarked;
