/**
 * Data directories of members that do not run: reads one for a backup, writes new ones from a
 * backup.
 */
@NullMarked
package dev.kaptan.state.restore;

import org.jspecify.annotations.NullMarked;
