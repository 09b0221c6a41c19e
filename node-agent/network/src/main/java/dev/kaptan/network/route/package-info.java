/**
 * Leads packets to Pods on other machines: by a route to each machine's range of Pods, and where a
 * router is between the machines by a tunnel of the kernel's. It never carries packets itself.
 */
@NullMarked
package dev.kaptan.network.route;

import org.jspecify.annotations.NullMarked;
