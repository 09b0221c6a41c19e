/** Issues certificates and writes kubeconfigs. It stores nothing. */
@NullMarked
package dev.kaptan.cluster.pki;

import org.jspecify.annotations.NullMarked;
