/** Lease-based leader election. The leader's work is run elsewhere. */
@NullMarked
package dev.kaptan.client.election;

import org.jspecify.annotations.NullMarked;
