/**
 * The node lifecycle controller, which detects missing Node heartbeats and taints Nodes that are
 * not ready. It never deletes a Pod.
 */
@NullMarked
package dev.kaptan.controller.nodelifecycle;

import org.jspecify.annotations.NullMarked;
