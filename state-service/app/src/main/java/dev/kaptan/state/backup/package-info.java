/** The format of a backup, as Maintenance.Snapshot streams it (docs/state-format.md). */
@NullMarked
package dev.kaptan.state.backup;

import org.jspecify.annotations.NullMarked;
