/**
 * Copies volume directories on this node: to snapshots, from snapshots, and between volumes. Never
 * follows a symlink that a container created, and never exposes an incomplete copy.
 */
@NullMarked
package dev.kaptan.agent.copy;

import org.jspecify.annotations.NullMarked;
