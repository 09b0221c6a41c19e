/**
 * Notices that the node runs out of memory or disk, and decides which Pods must go (upstream's
 * node-pressure eviction). It never ends a container itself.
 */
@NullMarked
package dev.kaptan.agent.eviction;

import org.jspecify.annotations.NullMarked;
