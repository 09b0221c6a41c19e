/**
 * Tracks the usage of PersistentVolumeClaims. Measures each volume separately in the background, so
 * callers never block on a CSI driver or NFS server.
 */
@NullMarked
package dev.kaptan.agent.stats;

import org.jspecify.annotations.NullMarked;
