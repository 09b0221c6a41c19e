/** Lease-based leader election. Callers start and stop the leader's work through a listener. */
@NullMarked
package dev.kaptan.client.election;

import org.jspecify.annotations.NullMarked;
