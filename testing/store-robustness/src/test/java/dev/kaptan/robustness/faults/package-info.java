/** Tests what retrying clients observe during a member failure, a partition and an upgrade. */
@NullMarked
package dev.kaptan.robustness.faults;

import org.jspecify.annotations.NullMarked;
