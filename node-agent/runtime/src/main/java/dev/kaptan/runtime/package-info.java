/**
 * The container runtime abstraction: sandboxes, containers, images, logs and streams. It does not
 * depend on Kubernetes objects.
 */
@NullMarked
package dev.kaptan.runtime;

import org.jspecify.annotations.NullMarked;
