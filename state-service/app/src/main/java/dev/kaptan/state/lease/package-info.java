/**
 * Lease expiry. Only the leader tracks deadlines against a clock, and it changes the store only
 * through commands.
 */
@NullMarked
package dev.kaptan.state.lease;

import org.jspecify.annotations.NullMarked;
