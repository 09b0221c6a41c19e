/**
 * Runs a containerd of Kaptan's own below one directory, where the machine has no container engine.
 * It installs nothing on the machine, and {@code EmbeddedEngine.remove()} leaves nothing behind.
 */
@NullMarked
package dev.kaptan.runtime.embedded;

import org.jspecify.annotations.NullMarked;
