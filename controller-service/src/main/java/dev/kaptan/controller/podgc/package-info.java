/**
 * The Pod garbage collector. It deletes Pods of deleted Nodes, unscheduled terminating Pods, and
 * terminated Pods beyond a threshold. It never deletes a running Pod.
 */
@NullMarked
package dev.kaptan.controller.podgc;

import org.jspecify.annotations.NullMarked;
