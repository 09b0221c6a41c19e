/** Baselines, and the parts of reports that all checks share. */
@NullMarked
package dev.kaptan.observation.report;

import org.jspecify.annotations.NullMarked;
