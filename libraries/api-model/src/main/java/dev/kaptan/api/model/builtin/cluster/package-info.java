/**
 * Defaulting and validation of Nodes, Namespaces, Leases, CertificateSigningRequests and
 * ComponentStatuses.
 */
@NullMarked
package dev.kaptan.api.model.builtin.cluster;

import org.jspecify.annotations.NullMarked;
