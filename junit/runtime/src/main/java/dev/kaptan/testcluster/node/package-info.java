/** Connects a test's container rules and the kubelet API to the simulated nodes. */
@NullMarked
package dev.kaptan.testcluster.node;

import org.jspecify.annotations.NullMarked;
