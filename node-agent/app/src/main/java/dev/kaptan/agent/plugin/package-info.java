/**
 * Finds plug-ins of the node as the kubelet does, by the sockets that they make, and hands them to
 * whatever takes in their type. Knows nothing of what they do.
 */
@NullMarked
package dev.kaptan.agent.plugin;

import org.jspecify.annotations.NullMarked;
