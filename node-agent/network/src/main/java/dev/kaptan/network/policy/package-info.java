/**
 * Compiles NetworkPolicies into nftables rules for the Pods on this host. Traffic from the host to
 * its Pods is never filtered.
 */
@NullMarked
package dev.kaptan.network.policy;

import org.jspecify.annotations.NullMarked;
