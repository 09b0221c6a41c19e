/** Finds the container that a log or exec request refers to, with the kubelet's errors. */
@NullMarked
package dev.kaptan.agent.lookup;

import org.jspecify.annotations.NullMarked;
