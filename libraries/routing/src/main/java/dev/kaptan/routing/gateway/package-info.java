/**
 * Evaluates Gateways and their routes according to the Gateway API (gateway.networking.k8s.io/v1):
 * which routes a listener accepts, and why it rejects others. Shared by the controller that writes
 * conditions and the nodes that serve requests. Read-only.
 */
@NullMarked
package dev.kaptan.routing.gateway;

import org.jspecify.annotations.NullMarked;
