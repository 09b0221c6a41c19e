/** The backup format streamed by Maintenance.Snapshot (docs/reference/state-format.md). */
@NullMarked
package dev.kaptan.state.backup;

import org.jspecify.annotations.NullMarked;
