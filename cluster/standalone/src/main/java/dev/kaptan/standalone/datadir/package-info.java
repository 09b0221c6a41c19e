/**
 * Identifies a data directory, stores its options and removes its files. It never changes a
 * directory that Kaptan has not marked as its own.
 */
@NullMarked
package dev.kaptan.standalone.datadir;

import org.jspecify.annotations.NullMarked;
