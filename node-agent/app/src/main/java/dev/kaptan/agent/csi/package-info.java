/**
 * Takes in CSI drivers that register with the node, and has them make the volumes of Pods. Notes on
 * disk what it asked for, so that nothing is left over after a restart. Never attaches a volume and
 * never starts a container.
 */
@NullMarked
package dev.kaptan.agent.csi;

import org.jspecify.annotations.NullMarked;
