/**
 * An HTTP proxy on this host that passes requests on to Pods. Where each goes is said by a {@link dev.kaptan.network.http.HttpRouter}: of Ingresses, or of Gateways.
 */
@NullMarked
package dev.kaptan.network.http;

import org.jspecify.annotations.NullMarked;
