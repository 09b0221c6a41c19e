/**
 * Stand-ins for etcd and kube-apiserver, which controller-runtime's envtest and fabric8's
 * kube-api-test start.
 */
@NullMarked
package dev.kaptan.cli.envtest;

import org.jspecify.annotations.NullMarked;
