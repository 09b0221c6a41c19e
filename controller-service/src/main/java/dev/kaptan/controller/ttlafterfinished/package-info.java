/**
 * Deletes finished Jobs after their {@code ttlSecondsAfterFinished}; never touches one that runs.
 */
@NullMarked
package dev.kaptan.controller.ttlafterfinished;

import org.jspecify.annotations.NullMarked;
