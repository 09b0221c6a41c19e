/**
 * Runs the store, API server, scheduler, controllers and node agent, unmodified, in one JVM. This
 * package provides their certificates and properties and starts them; it never accesses their
 * internals.
 */
@NullMarked
package dev.kaptan.cli;

import org.jspecify.annotations.NullMarked;
