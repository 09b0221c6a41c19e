/**
 * Proxies clients to kubelets and to servers in Pods. This package does not interpret the streams.
 */
@NullMarked
package dev.kaptan.gateway.node;

import org.jspecify.annotations.NullMarked;
