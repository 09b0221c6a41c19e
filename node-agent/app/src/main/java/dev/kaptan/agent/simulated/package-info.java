/**
 * A node without containers: its Pods become ready, or end as their annotation says. It reads what
 * Pods refer to, and never touches the machine beyond the agent's own directory.
 */
@NullMarked
package dev.kaptan.agent.simulated;

import org.jspecify.annotations.NullMarked;
