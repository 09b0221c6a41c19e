/**
 * Delivers the store's events to watchers in order, exactly once and in complete revisions. There
 * is no event queue: a slow watcher resumes from the store's history when it is ready.
 */
@NullMarked
package dev.kaptan.state.watch;

import org.jspecify.annotations.NullMarked;
