/**
 * Rules for matching PersistentVolumeClaims to PersistentVolumes, shared by the PersistentVolume
 * controller and the scheduler. Read-only.
 */
@NullMarked
package dev.kaptan.client.volume;

import org.jspecify.annotations.NullMarked;
