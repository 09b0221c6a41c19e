/**
 * Saves and restores the data of the {@code standard} StorageClass on this host. It never touches
 * other volumes.
 */
@NullMarked
package dev.kaptan.standalone.snapshot.volumes;

import org.jspecify.annotations.NullMarked;
