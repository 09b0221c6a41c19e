/**
 * The Ingress data plane: an HTTP server that routes requests to Pods by host and path. It writes
 * no objects; a controller publishes the address.
 */
@NullMarked
package dev.kaptan.network.ingress;

import org.jspecify.annotations.NullMarked;
