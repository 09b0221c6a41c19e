/**
 * Simulated nodes: what kubelets report, without containers behind it. Plans the status of a Pod
 * purely; never decides where a Pod runs.
 */
@NullMarked
package dev.kaptan.junit.node;

import org.jspecify.annotations.NullMarked;
