/**
 * The scheduling queue: orders Pods by priority, applies backoff and requeues on cluster events.
 * Does not inspect Nodes.
 */
@NullMarked
package dev.kaptan.scheduler.queue;

import org.jspecify.annotations.NullMarked;
