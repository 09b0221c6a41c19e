/**
 * Copies directories of volumes on this node: into snapshots, out of them, and from one volume to
 * another. Never follows a link that a container made, and never shows a copy that is not whole.
 */
@NullMarked
package dev.kaptan.agent.copy;

import org.jspecify.annotations.NullMarked;
