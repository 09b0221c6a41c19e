/**
 * Brings a second machine into a cluster, as kubeadm does: a token and the hash of the cluster's CA
 * let both sides know each other, and the machine gets certificates of its own. It runs nothing.
 */
@NullMarked
package dev.kaptan.cli.join;

import org.jspecify.annotations.NullMarked;
