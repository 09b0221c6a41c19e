/**
 * Converts API objects to the scheduler's model. Has no side effects and retains no API objects.
 */
@NullMarked
package dev.kaptan.scheduler.reader;

import org.jspecify.annotations.NullMarked;
