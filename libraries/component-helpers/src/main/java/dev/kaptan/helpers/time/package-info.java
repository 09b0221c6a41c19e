/** Go durations and exponential backoff. */
@NullMarked
package dev.kaptan.helpers.time;

import org.jspecify.annotations.NullMarked;
