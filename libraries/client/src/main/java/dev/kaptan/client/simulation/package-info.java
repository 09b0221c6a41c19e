/** Outcomes of simulated Pods, which run no containers. Used in tests and on simulated nodes. */
@NullMarked
package dev.kaptan.client.simulation;

import org.jspecify.annotations.NullMarked;
