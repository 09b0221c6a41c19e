/**
 * What the kernel counts of the processes of a container: control groups of both versions, and the
 * network that they see. It never talks to an engine.
 */
@NullMarked
package dev.kaptan.runtime.kernel;

import org.jspecify.annotations.NullMarked;
