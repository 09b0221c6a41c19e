/** Wires the service proxy, NetworkPolicies, Ingresses and DNS of a host. */
@NullMarked
package dev.kaptan.agent.boot.network;

import org.jspecify.annotations.NullMarked;
