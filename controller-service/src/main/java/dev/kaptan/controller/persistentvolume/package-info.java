/**
 * Binds PersistentVolumeClaims to PersistentVolumes, provisions volumes for the built-in
 * StorageClass, and reclaims volumes according to their policy. It never deletes data whose claim
 * may still exist.
 */
@NullMarked
package dev.kaptan.controller.persistentvolume;

import org.jspecify.annotations.NullMarked;
