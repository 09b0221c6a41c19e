/**
 * Reaches the host through the container engine, where the agent is an ordinary user's. It never
 * looks after Pods.
 */
@NullMarked
package dev.kaptan.agent.host;

import org.jspecify.annotations.NullMarked;
