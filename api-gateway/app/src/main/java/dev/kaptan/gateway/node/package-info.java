/** Connects clients with node agents and with servers in Pods; it never understands what flows. */
@NullMarked
package dev.kaptan.gateway.node;

import org.jspecify.annotations.NullMarked;
