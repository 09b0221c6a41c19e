/**
 * Sets up Pod volumes, and the files that the agent mounts into every container, in the agent's
 * data directory. It never starts containers.
 */
@NullMarked
package dev.kaptan.agent.volume;

import org.jspecify.annotations.NullMarked;
