/** Operator-level tests that run several members of the state service as separate processes. */
@NullMarked
package dev.kaptan.state.members;

import org.jspecify.annotations.NullMarked;
