/**
 * Matches PersistentVolumeClaims to Nodes and PersistentVolumes. Reads informer caches and makes no
 * API writes.
 */
@NullMarked
package dev.kaptan.scheduler.volume;

import org.jspecify.annotations.NullMarked;
