/** The report of {@code kaptan status}. */
@NullMarked
package dev.kaptan.cli.status;

import org.jspecify.annotations.NullMarked;
