/**
 * The cluster's certificates and kubeconfigs on disk, in kubeadm's layout. This package never
 * overwrites a CA and never logs a key.
 */
@NullMarked
package dev.kaptan.standalone.pki;

import org.jspecify.annotations.NullMarked;
