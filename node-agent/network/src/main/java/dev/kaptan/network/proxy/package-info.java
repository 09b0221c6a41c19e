/**
 * The kube-proxy equivalent: plans nftables rules from Services and EndpointSlices and keeps its
 * own table in sync with the plan. It does not modify other tables.
 */
@NullMarked
package dev.kaptan.network.proxy;

import org.jspecify.annotations.NullMarked;
