/**
 * Decides whether the node takes a Pod that is bound to it, as the kubelet does once more after the
 * scheduler. It never starts or ends a container.
 */
@NullMarked
package dev.kaptan.agent.admission;

import org.jspecify.annotations.NullMarked;
