/**
 * Work queues and controllers that reconcile deduplicated keys with backoff. Keys are opaque to
 * this package.
 */
@NullMarked
package dev.kaptan.client.workqueue;

import org.jspecify.annotations.NullMarked;
