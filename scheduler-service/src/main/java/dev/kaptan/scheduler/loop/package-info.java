/**
 * The scheduling loop: takes Pods from the queue, selects a Node, then assumes and binds. Calls the
 * API only through interfaces such as {@link Binder} and {@link SchedulingReporter}.
 */
@NullMarked
package dev.kaptan.scheduler.loop;

import org.jspecify.annotations.NullMarked;
