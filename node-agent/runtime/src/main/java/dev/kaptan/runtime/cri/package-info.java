/**
 * Runs sandboxes and containers over the Container Runtime Interface (CRI v1), for containerd and
 * CRI-O. It never starts the engine.
 */
@NullMarked
package dev.kaptan.runtime.cri;

import org.jspecify.annotations.NullMarked;
