/**
 * Reports the node to the API server: its Node object, its conditions and its heartbeat. It does
 * not handle Pods.
 */
@NullMarked
package dev.kaptan.agent.node;

import org.jspecify.annotations.NullMarked;
