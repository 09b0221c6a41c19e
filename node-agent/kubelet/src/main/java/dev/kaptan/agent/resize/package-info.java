/**
 * Decides whether the node has capacity for in-place Pod resizes (KEP-1287), and tracks the
 * allocated resources. It never modifies containers.
 */
@NullMarked
package dev.kaptan.agent.resize;

import org.jspecify.annotations.NullMarked;
