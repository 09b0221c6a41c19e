/**
 * Uses finalizers to protect PersistentVolumeClaims while Pods use them, and PersistentVolumes
 * while they are bound. It never deletes anything itself.
 */
@NullMarked
package dev.kaptan.controller.volumeprotection;

import org.jspecify.annotations.NullMarked;
