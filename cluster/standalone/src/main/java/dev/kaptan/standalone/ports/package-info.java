/**
 * Publishes the ports of Services on the host of a node container (ADR 75). It runs inside that
 * container, and never changes a container that it did not create.
 */
@NullMarked
package dev.kaptan.standalone.ports;

import org.jspecify.annotations.NullMarked;
