/**
 * Decides whether the node has room for Pods that change their size while they run (KEP-1287), and
 * remembers what it gave them. It never changes a container.
 */
@NullMarked
package dev.kaptan.agent.resize;

import org.jspecify.annotations.NullMarked;
