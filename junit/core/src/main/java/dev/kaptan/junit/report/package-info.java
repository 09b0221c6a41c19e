/** Renders a human-readable summary of a cluster from its objects. Makes no API calls. */
@NullMarked
package dev.kaptan.junit.report;

import org.jspecify.annotations.NullMarked;
