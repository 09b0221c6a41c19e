/** Records what clients and watchers observed, with times. Contains values only. */
@NullMarked
package dev.kaptan.robustness.history;

import org.jspecify.annotations.NullMarked;
