/**
 * Simulated nodes, which report what kubelets would without running containers. Pod status is
 * computed without side effects, and scheduling is left to the scheduler.
 */
@NullMarked
package dev.kaptan.junit.node;

import org.jspecify.annotations.NullMarked;
