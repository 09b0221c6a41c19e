/**
 * A node without real containers: its Pods become ready, or exit as their annotation specifies. It
 * reads the objects that Pods reference, and changes nothing on the host outside the agent's
 * directory.
 */
@NullMarked
package dev.kaptan.agent.simulated;

import org.jspecify.annotations.NullMarked;
