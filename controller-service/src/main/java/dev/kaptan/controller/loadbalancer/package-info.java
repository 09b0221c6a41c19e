/**
 * Assigns IPs from the cluster's own range to Services of type LoadBalancer. Each host's service
 * proxy handles their traffic; this package handles none.
 */
@NullMarked
package dev.kaptan.controller.loadbalancer;

import org.jspecify.annotations.NullMarked;
