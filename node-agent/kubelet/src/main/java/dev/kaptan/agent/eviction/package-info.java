/**
 * Node-pressure eviction: detects that the node is low on memory or disk and selects the Pods to
 * evict. It never stops containers itself.
 */
@NullMarked
package dev.kaptan.agent.eviction;

import org.jspecify.annotations.NullMarked;
