/** Maps the host paths that add-ons expect to a node's own directories. It never mounts. */
@NullMarked
package dev.kaptan.agent.hostpath;

import org.jspecify.annotations.NullMarked;
