/** Wires the service proxy, NetworkPolicies, Ingresses and DNS of a host. */
@NullMarked
package dev.kaptan.agent.network;

import org.jspecify.annotations.NullMarked;
