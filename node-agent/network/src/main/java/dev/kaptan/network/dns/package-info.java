/**
 * The DNS server for a host's Pods. Resolves Service names according to the Kubernetes DNS
 * specification and forwards all other queries to the host's resolvers. It does not read Pods.
 */
@NullMarked
package dev.kaptan.network.dns;

import org.jspecify.annotations.NullMarked;
