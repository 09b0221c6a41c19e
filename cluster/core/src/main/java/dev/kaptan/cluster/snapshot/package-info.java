/** Reads and checks the files of backups and exports. It never writes or unpacks one. */
@NullMarked
package dev.kaptan.cluster.snapshot;

import org.jspecify.annotations.NullMarked;
