/**
 * What Gateways and HTTPRoutes mean by the Gateway API (gateway.networking.k8s.io/v1): which route
 * a listener takes, and why not. The controller that writes conditions and the hosts that serve
 * requests share it. It never writes anything.
 */
@NullMarked
package dev.kaptan.client.gateway;

import org.jspecify.annotations.NullMarked;
