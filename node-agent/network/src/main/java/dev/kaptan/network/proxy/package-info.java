/**
 * Makes Services answer on this host: plans nftables rules from Services and EndpointSlices, and
 * keeps a table of its own equal to the plan. It never touches other tables.
 */
@NullMarked
package dev.kaptan.network.proxy;

import org.jspecify.annotations.NullMarked;
