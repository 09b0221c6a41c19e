/**
 * Deletes finished Jobs after their {@code ttlSecondsAfterFinished}. It never deletes a running
 * Job.
 */
@NullMarked
package dev.kaptan.controller.ttlafterfinished;

import org.jspecify.annotations.NullMarked;
