/**
 * Graceful node shutdown: decides when and in which order Pods terminate before the host shuts
 * down. The Pod workers terminate them.
 */
@NullMarked
package dev.kaptan.agent.shutdown;

import org.jspecify.annotations.NullMarked;
