/** Connects the fabric8 clients of the cluster's components to its API server without a socket. */
@NullMarked
package dev.kaptan.testcluster.inprocess;

import org.jspecify.annotations.NullMarked;
