/**
 * Configures the host through the container engine when the agent runs as a non-root user. It does
 * not manage Pods.
 */
@NullMarked
package dev.kaptan.agent.host;

import org.jspecify.annotations.NullMarked;
