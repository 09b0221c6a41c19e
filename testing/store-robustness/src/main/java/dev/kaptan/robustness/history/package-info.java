/** Timestamped records of what clients and watchers observed. Contains only value types. */
@NullMarked
package dev.kaptan.robustness.history;

import org.jspecify.annotations.NullMarked;
