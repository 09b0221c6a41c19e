/**
 * Registers the node's CSI drivers and calls them to mount Pod volumes. Records each request on
 * disk, so that no mount is leaked after a restart. It never attaches volumes or starts containers.
 */
@NullMarked
package dev.kaptan.agent.csi;

import org.jspecify.annotations.NullMarked;
