/**
 * An HTTP reverse proxy on this host that forwards requests to Pods. A {@link
 * dev.kaptan.network.http.HttpRouter} for Ingresses or Gateways picks the destination.
 */
@NullMarked
package dev.kaptan.network.http;

import org.jspecify.annotations.NullMarked;
