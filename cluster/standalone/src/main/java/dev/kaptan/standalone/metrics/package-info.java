/** The metrics of the services that run without a Spring context. */
@NullMarked
package dev.kaptan.standalone.metrics;

import org.jspecify.annotations.NullMarked;
