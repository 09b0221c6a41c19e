/**
 * Kubelet admission: decides whether the node accepts a Pod that the scheduler bound to it. It
 * never starts or stops containers.
 */
@NullMarked
package dev.kaptan.agent.admission;

import org.jspecify.annotations.NullMarked;
