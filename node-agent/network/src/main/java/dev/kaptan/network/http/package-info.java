/**
 * A reverse proxy on this host that forwards HTTP requests and TLS, TCP and UDP streams to Pods. A
 * {@link dev.kaptan.network.http.HttpRouter} for Ingresses or Gateways picks the destination.
 */
@NullMarked
package dev.kaptan.network.http;

import org.jspecify.annotations.NullMarked;
