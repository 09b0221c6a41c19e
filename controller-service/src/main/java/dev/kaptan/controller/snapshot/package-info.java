/**
 * Takes snapshots of volumes of the built-in StorageClass, with the rules and messages of
 * upstream's snapshot controller and csi-snapshotter sidecar. It never modifies another driver's
 * snapshot.
 */
@NullMarked
package dev.kaptan.controller.snapshot;

import org.jspecify.annotations.NullMarked;
