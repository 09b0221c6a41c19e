/**
 * Serves HTTP/1.1 and HTTP/2 endpoints alongside gRPC on the client port, as etcd does. Detects the
 * protocol and limits the resources of each connection; the endpoint content is defined elsewhere.
 */
@NullMarked
package dev.kaptan.state.http;

import org.jspecify.annotations.NullMarked;
