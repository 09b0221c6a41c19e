/**
 * Creates the PersistentVolumeClaims of generic ephemeral volumes. Each claim is deleted with its
 * Pod.
 */
@NullMarked
package dev.kaptan.controller.ephemeralvolume;

import org.jspecify.annotations.NullMarked;
