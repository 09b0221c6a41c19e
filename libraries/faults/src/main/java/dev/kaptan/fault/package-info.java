/** Faults of the API server, for {@code KaptanCluster} and {@code @KaptanTest} alike. */
@NullMarked
package dev.kaptan.fault;

import org.jspecify.annotations.NullMarked;
