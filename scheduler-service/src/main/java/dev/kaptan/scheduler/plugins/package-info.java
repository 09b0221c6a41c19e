/**
 * The filter and score plugins, one per file. Each is a stateless function of a Pod, a Node and the
 * snapshot.
 */
@NullMarked
package dev.kaptan.scheduler.plugins;

import org.jspecify.annotations.NullMarked;
