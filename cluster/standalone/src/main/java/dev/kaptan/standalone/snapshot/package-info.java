/**
 * Saves a cluster's objects, volumes and identity, and brings them back: as a named snapshot, a
 * backup or an export (ADR 111). It never changes another data directory.
 */
@NullMarked
package dev.kaptan.standalone.snapshot;

import org.jspecify.annotations.NullMarked;
