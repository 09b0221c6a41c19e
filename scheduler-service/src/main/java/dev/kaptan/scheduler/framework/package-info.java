/**
 * The scheduling framework: selects a Node for one Pod from a snapshot with filter and score
 * plugins. Never changes the cluster and does no I/O.
 */
@NullMarked
package dev.kaptan.scheduler.framework;

import org.jspecify.annotations.NullMarked;
