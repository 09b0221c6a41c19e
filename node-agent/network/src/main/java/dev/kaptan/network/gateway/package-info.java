/**
 * Serves the Gateways of the Gateway API that have a Service: each port by a server of its own, by
 * the rules of HTTPRoutes. It never writes objects; a controller makes the Services and tells users
 * what is served.
 */
@NullMarked
package dev.kaptan.network.gateway;

import org.jspecify.annotations.NullMarked;
