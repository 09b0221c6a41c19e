/**
 * Joins another host to a cluster, as kubeadm does: a bootstrap token and the hash of the cluster's
 * CA authenticate both sides, and the host gets its own certificates. This package starts no
 * services.
 */
@NullMarked
package dev.kaptan.standalone.join;

import org.jspecify.annotations.NullMarked;
