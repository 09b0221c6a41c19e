/**
 * The scheduler, which assigns Pods to Nodes. This package contains only the entry point, no
 * scheduling logic.
 */
@NullMarked
package dev.kaptan.scheduler;

import org.jspecify.annotations.NullMarked;
