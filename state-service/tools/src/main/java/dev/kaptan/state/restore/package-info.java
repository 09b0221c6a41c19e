/**
 * Offline access to member data directories: reads one for a backup, and writes new ones from a
 * backup.
 */
@NullMarked
package dev.kaptan.state.restore;

import org.jspecify.annotations.NullMarked;
