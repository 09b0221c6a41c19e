/**
 * Runs Kaptan's own containerd in a single directory on hosts without a container engine. It
 * installs nothing on the host, and {@code EmbeddedEngine.remove()} leaves nothing behind.
 */
@NullMarked
package dev.kaptan.runtime.embedded;

import org.jspecify.annotations.NullMarked;
