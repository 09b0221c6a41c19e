/** Meters that every service has, under the names that dashboards know. */
@NullMarked
package dev.kaptan.service.metrics;

import org.jspecify.annotations.NullMarked;
