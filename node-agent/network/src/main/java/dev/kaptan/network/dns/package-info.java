/**
 * Answers the DNS questions of a host's Pods: names of Services as the DNS specification of
 * Kubernetes has them, everything else by the host's own resolvers. It never reads Pods.
 */
@NullMarked
package dev.kaptan.network.dns;

import org.jspecify.annotations.NullMarked;
