/**
 * An in-memory runtime for tests and simulated nodes, with scripted container behavior. It never
 * starts a process or a thread.
 */
@NullMarked
package dev.kaptan.runtime.memory;

import org.jspecify.annotations.NullMarked;
