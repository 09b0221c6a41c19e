/**
 * The scheduler's immutable model of Pods and Nodes, parsed once. Holds no API objects and does no
 * I/O.
 */
@NullMarked
package dev.kaptan.scheduler.model;

import org.jspecify.annotations.NullMarked;
