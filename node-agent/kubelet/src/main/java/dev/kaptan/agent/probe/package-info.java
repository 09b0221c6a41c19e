/**
 * Probes running containers periodically and aggregates the results. It never restarts containers.
 */
@NullMarked
package dev.kaptan.agent.probe;

import org.jspecify.annotations.NullMarked;
