/**
 * Routes traffic to Pods on other hosts: with a route to each host's Pod CIDR, or through a VXLAN
 * tunnel if there is a router in between. The kernel forwards all packets.
 */
@NullMarked
package dev.kaptan.network.route;

import org.jspecify.annotations.NullMarked;
