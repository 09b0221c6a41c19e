/** Metrics common to all services, under the names that existing dashboards use. */
@NullMarked
package dev.kaptan.service.metrics;

import org.jspecify.annotations.NullMarked;
