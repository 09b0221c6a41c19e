/** Seeded random clients and watchers that record their requests and observations. */
@NullMarked
package dev.kaptan.robustness.traffic;

import org.jspecify.annotations.NullMarked;
